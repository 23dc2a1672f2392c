-- The versions with another ID or time that some items have replaced, as in parts.sql.
select distinct s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t)), a.n
from (select ?::int as shard) account
cross join unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n)
join editable_stream s on s.shard_key = account.shard and s.id = a.stream and s.changes_id
join stored_item i on i.shard_key = account.shard and i.stream = s.id and i.replaced_by = a.id
where (s.changes_day or s.feed = 'imessage' or i.t = mail_time(a.millis)) and (i.t, i.id) <> (mail_time(a.millis), a.id)
