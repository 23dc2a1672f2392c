with given as (
    select ?::int as shard_key, ?::uuid as connection, key, value from jsonb_each_text(?::jsonb)
), deleted as (
    delete from connection_cursor
    where (shard_key, connection, key) in (select shard_key, connection, key from given where value = '')
)
insert into connection_cursor select * from given where value <> ''
on conflict (shard_key, connection, key) do update set value = excluded.value
