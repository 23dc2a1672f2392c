-- The scans of imports that were undone.
select s.import_id
from media_scan s
join import i on i.shard_key = s.shard_key and i.id = s.import_id
where s.shard_key = $1 and i.status = 'undone'
