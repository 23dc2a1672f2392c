update webhook w
set last_at = $3, last_outcome = $4, last_status = $5, due = case when $6 and claim is null then now() else due end
from event_log l
where w.shard_key = $1 and w.id = $2 and l.shard_key = $1
returning w.*, l.dropped, l.last, event_id(l, greatest(w.mark, l.dropped)) as mark_id
