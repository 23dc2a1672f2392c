-- The latest messages and calls of a conversation before a time, as in parts.sql.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from (values (?::int, ?::uuid, mail_time(?::bigint), ?::int)) a(shard, parent, before, n)
join stream s on s.shard_key = a.shard and s.kind in ('chat', 'call')
cross join lateral (
    select t, id, t_start, t_end from stored_item i
    where i.shard_key::bigint = a.shard and i.stream = s.id::int and i.parent = a.parent and i.t < a.before
    order by t desc
    fetch first (a.n) rows with ties
) i
order by i.t desc
fetch first (?::int) rows with ties
