select w.*, l.dropped, l.last
from webhook w
join event_log l using (shard_key)
where shard_key = $1 and w.id = coalesce($2, w.id)
order by w.created
