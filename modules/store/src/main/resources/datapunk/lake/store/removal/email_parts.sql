-- The bookings and orders of an email. Those that are hidden keep their own mark, unless the email is deleted.
-- The columns are those of parts.
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(i.t), mail_millis(coalesce(i.t_end, i.t))
from (select ?::int as shard, public_id(mail_time(?::bigint), ?::uuid) as email, ?::boolean as is_deleted offset 0) a
join stream s on s.shard_key = a.shard and is_from_email(s.feed)
join stored_item i on i.shard_key = a.shard and i.stream = s.id and i.attributes ->> 'email' = a.email
where a.is_deleted
   or not exists (select from removed_item r where (r.shard_key, r.id, r.stream, r.t) = (a.shard, i.id, i.stream, i.t))
