-- $5: whether the claim goes on. $7: whether an event was delivered; null if none was posted.
update webhook w
set mark = event_number(l, $4), claim = case when $5 then claim end, due = now() + $6::bigint * interval '1 ms',
    delivered = delivered + ($7::boolean is true)::int,
    failures = case when not $7 then failures + 1 when event_number(l, $4) > mark then 0 else failures end,
    last_at = coalesce($8, last_at), last_outcome = coalesce($9, last_outcome), last_status = coalesce($10, last_status)
from event_log l
where l.shard_key = $1 and w.shard_key = $1 and id = $2 and claim = $3
returning id
