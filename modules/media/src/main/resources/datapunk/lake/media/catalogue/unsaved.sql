-- The uploads whose media must be saved before they are deleted. $2: the places that this process can read.
select s.id as source_id, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified, u.previews,
       -- The file that has replaced it must be scanned first, or all its media would be copied.
       u.place = any ($2::text[]) and not exists (
           select from import i
           where i.shard_key = $1 and u.key = any (i.dropped) and i.status in ('done', 'failed', 'cancelled')
             and i.place = any ($2::text[]) and media_unscanned(i.shard_key, i.id)) as reachable
from media_unsaved() u
join media_source s on s.shard_key = u.shard_key and s.key = u.key and s.key <> '' and s.origin = 'upload'
where u.shard_key = $1
  -- The function reads the uploads of all accounts, so it is skipped for an account that keeps all of its own.
  and exists (select from import i where i.shard_key = $1 and (not i.keep or cardinality(i.dropped) > 0))
