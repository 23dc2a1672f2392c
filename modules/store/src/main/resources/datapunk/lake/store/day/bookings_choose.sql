-- Chooses the versions of an account's bookings or purchases, and returns the days, starts and ends of the changed ones.
with streams as materialized (
    select shard_key, id, kind, feed from editable_stream where shard_key = ? and kind = ?
), removed_emails as materialized (
    select public_id(t, id) as email from removed_item where shard_key = (select min(shard_key) from streams) and kind = 'message'
), versions as materialized (
    select v.*, row_number() over (order by is_complete, stated_at nulls first, is_cancelled, stated, email, payload, t, id) as rank
    from (select s.kind, i.stream, i.t, i.id, i.payload, i.replaced_by, i.stated, a.email, a.reference, a."bookingType" as type,
                 a."from" || ' ' || a."to" as route, a.format = 'pkpass' as is_pass, a."cancelledBy" as cancelled_by,
                 coalesce(a.series, i.id::text) collate "C" as series, a.leg, a."senderDomain" as domain,
                 a."statedAt" collate "C" as stated_at,
                 a.status is not distinct from 'cancelled' and a."cancelledBy" is null as is_cancelled,
                 case s.kind when 'booking' then isfinite(i.t) and a.leg is not null else a.amount is not null end as is_complete,
                 coalesce(a.email not in (select email from removed_emails), true) as counts
          from streams s
          join stored_item i on i.shard_key = s.shard_key and i.stream = s.id
          left join jsonb_to_record(i.attributes) a(
              email text, reference text, "bookingType" text, "from" text, "to" text, format text, "cancelledBy" text, series text,
              leg text, "senderDomain" text, "statedAt" text, status text, amount text) on true) v
), rivals as materialized (
    select a.rank, b.rank as other_rank, b.id as other_id, b.email as other_email,
           b.rank > a.rank and (a.id = b.id or not a.is_complete or (a.email = b.email) is not true) as is_replaced,
           a.is_complete and not a.is_cancelled and b.is_cancelled and not b.is_complete
               and b.stated_at >= a.stated_at and a.email <> b.email as is_cancelled
    from versions a
    join versions b on b.series = a.series and b.rank <> a.rank
    where a.counts and b.counts
      -- Shops count their orders from the same numbers, so an order without a seller is known by its sender.
      and (a.id = b.id or a.leg = b.leg or (a.leg is null or b.leg is null) and (a.kind = 'booking' or a.domain = b.domain))
    union all
    -- The time of a pass is often that of boarding, and markup may lack its offset.
    select a.rank, b.rank, b.id, b.email, true, false
    from (select * from versions where is_pass and counts and isfinite(t)) a
    join (select * from versions where not is_pass and counts and is_complete) b on b.type = a.type
    where case when a.route = b.route then b.t between a.t - interval '14 hours' and a.t + interval '14 hours'
               else (a.email = b.email or a.reference = b.reference) and (a.route is null or b.route is null or a.type <> 'flight')
                    and b.t between a.t - interval '3 hours' and a.t + interval '3 hours' end
), chosen as materialized (
    select stream, t, id, payload, winner, canceller
    from (select v.*, r.canceller,
                 -- A bare cancellation may apply to several legs, so it must not be hidden together with one of them.
                 case when r.winner is not null and v.is_cancelled and not v.is_complete then v.id else r.winner end as winner
          from versions v
          left join (select rank,
                            (array_agg(other_id order by other_rank desc) filter (where is_replaced))[1] as winner,
                            (array_agg(other_email order by other_rank desc) filter (where is_cancelled))[1] as canceller
                     from rivals group by rank) r using (rank)) c
    where (replaced_by, cancelled_by) is distinct from (winner, canceller)
), hidden as (
    update hidden_item i
    set replaced_by = c.winner, attributes = mark_cancelled(i.attributes, c.canceller)
    from chosen c
    where i.shard_key = (select min(shard_key) from streams) and (i.stream, i.t, i.id, i.payload) = (c.stream, c.t, c.id, c.payload)
), shown as (
    update item i
    set replaced_by = c.winner, attributes = mark_cancelled(i.attributes, c.canceller)
    from chosen c
    where i.shard_key = (select min(shard_key) from streams) and (i.stream, i.t, i.id, i.payload) = (c.stream, c.t, c.id, c.payload)
    returning i.stream, i.t, i.t_end
)
select distinct s.id, s.feed, mail_millis(i.t), mail_millis(coalesce(i.t_end, i.t))
from shown i join streams s on s.id = i.stream
