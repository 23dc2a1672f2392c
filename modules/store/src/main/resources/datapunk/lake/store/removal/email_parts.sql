-- The bookings and orders of some emails, as in parts.sql. Those that are hidden keep their own mark, unless the email
-- is deleted.
with emails as materialized (
    select public_id(mail_time(a.millis), a.id) as email, a.n from unnest(?::uuid[], ?::bigint[]) with ordinality a(id, millis, n)
), records as materialized (
    select s.id, s.kind, s.feed, i.t, i.id as item, i.t_end, i.attributes ->> 'email' as email
    from (select ?::int as shard, ?::boolean as is_deleted) a
    join stream s on s.shard_key = a.shard and is_from_email(s.feed)
    join stored_item i on i.shard_key = a.shard and i.stream = s.id
    where i.attributes ->> 'email' in (select email from emails)
      and (a.is_deleted
           or not exists (select from removed_item r where (r.shard_key, r.id, r.stream, r.t) = (a.shard, i.id, i.stream, i.t)))
)
select r.id, r.kind, r.feed, mail_millis(r.t), r.item, mail_millis(r.t), mail_millis(coalesce(r.t_end, r.t)), e.n
from records r join emails e using (email)
