-- A row if media items have changed since the photos were derived.
select
from day_change d
join stream s on s.shard_key = $1 and s.id = d.stream and s.kind = 'media'
where d.shard_key = $1 and d.gen > coalesce((select gen from consumer where shard_key = $1 and name = 'photos'), 0)
limit 1
