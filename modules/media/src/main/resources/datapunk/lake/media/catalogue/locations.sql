-- $2: an item.
select f.*, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified
from media_file f
join media_source s on s.shard_key = f.shard_key and s.id = f.source
where f.shard_key = $1 and f.item = $2 and exists (select from item_shown(f.shard_key, f.stream, f.t, f.item))
