-- Of these sources and stored files, those that have an item which no other file has.
with failed as materialized (
    select shard_key, id from media_source join unnest(?::text[]) a (source) on source = id || '/' || shard_key
    union
    select shard_key, id from media_source join unnest(?::text[]) a (key) using (key)
), lost as (
    select f.shard_key, array_agg(f.source) as sources
    from media_file f
    join media_source s on (s.shard_key, s.id) = (f.shard_key, f.source)
    left join failed x on (x.shard_key, x.id) = (f.shard_key, f.source)
    where s.origin <> 'preview' or x.id is not null
    group by f.shard_key, f.item
    having bool_and(x.id is not null)
)
select s.key, case when s.origin = 'path' then s.path else s.name end
from media_source s
where (s.shard_key, s.id) in (select shard_key, unnest(sources) from lost)
