-- The row stays as long as it names any imports.
with a as (
    select shard_key, id,
           exists (select from import i
                   where i.shard_key = c.shard_key and i.connection = c.id and status not in ('undone', 'replaced')) as used
    from connection c where shard_key = ? and id = ?
), cursors as (
    delete from connection_cursor where (shard_key, connection) in (select shard_key, id from a)
), unused as (
    delete from connection where (shard_key, id) in (select shard_key, id from a where not used)
)
update connection set due = case when mode = 'REMOVING' then now() end
where (shard_key, id) in (select shard_key, id from a where used)
