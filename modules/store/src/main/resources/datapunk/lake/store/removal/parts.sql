-- The versions of an item, by its ID and its time. An item whose time may change is found by its ID alone.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from (values (?::int, ?::uuid, mail_time(?::bigint))) a(shard, id, t)
join stream s on s.shard_key = a.shard
cross join lateral (
    select t, id, t_start, t_end from stored_item i
    where i.shard_key = a.shard and i.stream = s.id and i.t = a.t and i.id = a.id
    union
    select t, id, t_start, t_end from stored_item i
    where i.shard_key = a.shard and i.stream = s.id and i.t = '-infinity' and i.id = a.id
) i
