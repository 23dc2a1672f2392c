with issued as (
    update shard_state set revision = revision + 1, document = jsonb_set(document, '{lastAccount}', to_jsonb($2::int))
    where revision = $1
    returning revision)
insert into shard_account (account, name, shard, home, pending)
select $2, $3, $4, $5::text::jsonb, true from issued
returning account
