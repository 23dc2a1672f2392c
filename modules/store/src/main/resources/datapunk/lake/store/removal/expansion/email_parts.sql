-- The bookings and orders of some emails, as in parts.sql.
with account as (
    select ?::int as shard
), emails as materialized (
    select public_id(mail_time(a.millis), a.id) as email, a.n
    from unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n)
), records as materialized (
    select s.id, s.kind, s.feed, i.t, i.id as item, i.t_end, i.attributes ->> 'email' as email
    from account a
    join stream s on s.shard_key = a.shard and is_from_email(s.feed)
    join stored_item i on i.shard_key = a.shard and i.stream = s.id
    where i.attributes ->> 'email' in (select email from emails)
)
select r.id, r.kind, r.feed, mail_millis(r.t), r.item, mail_millis(r.t), mail_millis(coalesce(r.t_end, r.t)), e.n
from records r join emails e using (email)
