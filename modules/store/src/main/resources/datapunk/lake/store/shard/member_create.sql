-- A repeat finds the account that the first attempt created.
with added as (
    insert into account (shard_key, name)
    select $1, $2 where not exists (select from account where lower(name) = lower($2))
    on conflict do nothing
    returning shard_key)
select from added
union all
select from account where shard_key = $1 and name = $2 and deleted is null
