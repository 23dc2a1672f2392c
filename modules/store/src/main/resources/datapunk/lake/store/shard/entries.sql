select account, name, shard, home::text, pending, created from shard_account
where ($1::int is null or account = $1) and ($2::text is null or lower(name) = lower($2))
order by account
