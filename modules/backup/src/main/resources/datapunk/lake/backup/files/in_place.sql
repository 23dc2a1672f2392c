-- The files that are read in place, and that have an item of which the lake keeps no copy.
select s.id || '/' || s.shard_key as source, s.path, s.bytes, s.modified
from media_source s
where s.key = '' and exists (
    select from media_file f
    where f.shard_key = s.shard_key and f.source = s.id and not exists (
        select from media_file o join media_source k on (k.shard_key, k.id) = (o.shard_key, o.source)
        where o.shard_key = f.shard_key and o.item = f.item and k.key <> '' and k.origin <> 'preview'))
order by (s.id || '/' || s.shard_key) collate "C"
