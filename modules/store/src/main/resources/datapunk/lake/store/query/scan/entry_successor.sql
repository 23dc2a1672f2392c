-- The ID and start of what has replaced an item ($2) at about a time ($3). An occurrence of a series keeps that time.
select w.id, case when w.attributes ?| array['RRULE', 'RDATE'] then $3::timestamptz else coalesce(w.t_start, w.t) end as start
from editable_stream s
join item o on o.shard_key = $1 and o.stream = s.id and o.replaced_by is not null and o.id = $2::uuid and o.t in ($3, '-infinity')
join current_item w on w.shard_key = $1 and w.stream = s.id and w.id = o.replaced_by
 and w.t between o.t - interval '1 day' and o.t + interval '1 day'
where s.shard_key = $1 and isfinite(coalesce(w.t_start, w.t)) and (s.changes_day or s.feed = 'imessage' or w.t = o.t)
  and w.attributes -> 'RECURRENCE-ID' is not distinct from o.attributes -> 'RECURRENCE-ID'
limit 1
