-- The copies and restored files that hold a deleted email, or the position of a photo ($2) from a deleted period.
select s.id as source_id, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified
from media_source s
where s.shard_key = $1 and (s.origin = 'copy' or s.origin = 'path' and s.key <> '') and (s.dirty or s.id in (
    select f.source from media_file f
    where f.shard_key = $1 and f.item = any ($2::uuid[]) and not f.erased and not f.settled))
