-- The next locations to copy out of a source ($2), after entry $3 and start $4.
-- $5: only those that are packed. $6: also those that have a copy.
select f.*, s.id as source_id, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified
from media_file f
join media_source s on s.shard_key = f.shard_key and s.id = f.source
where f.shard_key = $1 and f.source = $2 and (f.entry, f.start) > ($3::bigint, $4::bigint)
  and (not $5 or f.packing = 'packed' and not f.settled)
  and exists (select from item_stored(f.shard_key, f.stream, f.t, f.item))
  and ($6 or not exists (select from media_copies(f.shard_key, f.item, f.t, f.digest)))
order by f.entry, f.start
limit 1000
