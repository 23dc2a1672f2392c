-- The bookings and orders whose email is deleted, unless a reading has met that email.
with asked (shard, reading) as (
    values (?::int, ?::uuid)
), emails as materialized (
    select public_id(r.t, r.id) as email
    from asked a
    join removed_item r on r.shard_key = a.shard and r.kind = 'message' and r.deleted and a.reading <> all (r.readings)
)
select s.id, s.kind, s.feed, array_agg(mail_millis(i.t)), array_agg(i.id)
from asked a
join stream s on s.shard_key = a.shard and is_from_email(s.feed)
join stored_item i on i.shard_key = a.shard and i.stream = s.id
where i.attributes ->> 'email' in (select email from emails)
group by s.id, s.kind, s.feed
order by s.id
