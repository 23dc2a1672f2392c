-- The stored versions of the item of a mark, as in parts.sql.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from (values (?::int, ?::int, ?::uuid, mail_time(?::bigint), coalesce(?::jsonb -> 'spared', '[]'))) a(shard, stream, id, t, spared)
join stream s on s.shard_key = a.shard and s.id = a.stream
cross join lateral (
    select t, id, t_start, t_end from stored_item i
    where a.t <> '-infinity' and i.shard_key = a.shard and i.stream = a.stream and i.t = a.t and i.id = a.id
      and not a.spared @> to_jsonb(i.payload)
    union
    select t, id, t_start, t_end from stored_item i
    where i.shard_key = a.shard and i.stream = a.stream and i.t = '-infinity' and i.id = a.id
      and not a.spared @> to_jsonb(i.payload)
) i
