-- The locations of some items ($2) that are documents.
select f.*, s.id as source_id, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified
from unnest($2::uuid[]) i(id)
cross join lateral (select * from media_file where shard_key = $1 and item = i.id offset 0) f
cross join lateral (select * from media_source where shard_key = $1 and id = f.source offset 0) s
order by s.origin
