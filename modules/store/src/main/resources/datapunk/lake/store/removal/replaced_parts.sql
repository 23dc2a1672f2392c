-- The versions with another ID or time that an item has replaced. The columns are those of parts.
select distinct s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from (values (?::int, ?::bigint, ?::uuid, mail_time(?::bigint))) a(shard, stream, id, t)
join editable_stream s on s.shard_key = a.shard and s.id = a.stream and s.changes_id
join stored_item i on i.shard_key = a.shard and i.stream = s.id and i.replaced_by = a.id
where (s.changes_day or s.feed = 'imessage' or i.t = a.t) and (i.t, i.id) <> (a.t, a.id)
