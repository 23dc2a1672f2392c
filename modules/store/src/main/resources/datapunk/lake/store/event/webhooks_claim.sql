-- No claim lasts a minute and no rest two hours: a later time is from before the clock was set back.
update webhook w
set claim = $1, due = now() + $2::int * interval '1 ms',
    missed = missed + greatest(free.dropped - mark, 0), mark = greatest(mark, free.dropped)
from (
    select shard_key, id, dropped, last, event_id(l, greatest(mark, dropped)) as mark_id
    from webhook
    join event_log l using (shard_key)
    where mark < last
      and shard_key not in (select shard_key from account where disabled or fence is not null)
      and (due <= now() or due > now() + case when failures = 0 then interval '1 minute' else interval '2 hours' end)
    for update of webhook skip locked
) free
where w.shard_key = free.shard_key and w.id = free.id
returning w.*, free.dropped, free.last, free.mark_id
