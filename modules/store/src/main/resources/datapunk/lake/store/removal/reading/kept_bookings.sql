-- The bookings and orders whose email is gone, unless a reading has met that email and so has read them itself.
with asked (shard, reading) as (
    values (?::int, ?::uuid)
), records as materialized (
    select s.id as stream, s.kind, s.feed, i.t, i.id, i.attributes ->> 'email' as email
    from asked a
    join stream s on s.shard_key = a.shard and is_from_email(s.feed)
    join stored_item i on i.shard_key = a.shard and i.stream = s.id
), gone as (
    select email from records
    except
    select public_id(i.t, i.id)
    from asked a
    join stream s on s.shard_key = a.shard and s.kind = 'message'
    join stored_item i on i.shard_key = a.shard and i.stream = s.id
    except
    select public_id(r.t, r.id)
    from asked a
    join removed_item r on r.shard_key = a.shard and r.kind = 'message' and r.deleted and a.reading = any (r.readings)
)
select stream, kind, feed, array_agg(mail_millis(t)), array_agg(id)
from records join gone using (email)
group by stream, kind, feed
order by stream
