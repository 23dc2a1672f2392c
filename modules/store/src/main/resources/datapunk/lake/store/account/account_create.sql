insert into account (shard_key, name, token_hash)
select coalesce(max(shard_key), 0) + 1, $1::text, $2::text from account
having bool_or(lower(name) = lower($1)) is not true
returning shard_key, name
