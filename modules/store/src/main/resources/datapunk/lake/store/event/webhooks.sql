select w.*, l.dropped, l.last, event_id(l, greatest(w.mark, l.dropped)) as mark_id
from webhook w
join event_log l using (shard_key)
where shard_key = $1 and w.id = coalesce($2, w.id)
order by w.created
