-- Chooses the versions of an account's bookings or purchases, and returns the days, starts and ends of the changed ones.
with streams as materialized (
    select shard_key, id, kind, feed from editable_stream where shard_key = ? and kind = ?
), removed_emails as materialized (
    select public_id(t, id) as email from removed_item where shard_key = (select min(shard_key) from streams) and kind = 'message'
), marked as materialized (
    select id from removed_item where shard_key = (select min(shard_key) from streams) and stream in (select id from streams)
), versions as materialized (
    select v.*, row_number() over (order by is_complete, stated_at nulls first, is_cancelled, stated, email, payload, t, id) as rank
    from (select s.kind, i.stream, i.t, i.id, i.payload, i.replaced_by, i.stated, a.email, a.reference, a."bookingType" as type,
                 case when isfinite(i.t) then (extract(epoch from i.t) * 1000000)::bigint end as micros,
                 a."from" || ' ' || a."to" as route, a.format = 'pkpass' as is_pass, a."cancelledBy" as cancelled_by,
                 coalesce(a.series, i.id::text) collate "C" as series, a.leg, a."senderDomain" as domain,
                 a."statedAt" collate "C" as stated_at,
                 a.status is not distinct from 'cancelled' and a."cancelledBy" is null as is_cancelled,
                 case s.kind when 'booking' then isfinite(i.t) and a.leg is not null else a.amount is not null end as is_complete,
                 coalesce(a.email not in (select email from removed_emails), true) or i.id not in (select id from marked) as counts
          from streams s
          join stored_item i on i.shard_key = s.shard_key and i.stream = s.id
          left join jsonb_to_record(i.attributes) a(
              email text, reference text, "bookingType" text, "from" text, "to" text, format text, "cancelledBy" text, series text,
              leg text, "senderDomain" text, "statedAt" text, status text, amount text) on true) v
), groups as materialized (
    -- Rivals have one series, and the same ID or leg unless one lacks a leg. So each version joins some groups and seeks
    -- its rivals in some. Shops count their orders from the same numbers, so an order without a seller is known by its sender.
    select v.rank, v.id, v.email, v.stated_at, v.is_complete, v.is_cancelled, v.series, g.name collate "C" as name, g.joins, g.seeks
    from (select *, case kind when 'booking' then '' else domain end as scope, count(*) over (partition by series) as in_series
          from versions where counts) v,
         lateral (values ('id ' || v.id, true, true), ('leg ' || v.leg, true, true),
                         ('all ' || v.scope, true, v.leg is null), ('legless ' || v.scope, v.leg is null, v.leg is not null)) g(name, joins, seeks)
    where v.in_series > 1 and g.name is not null
), leaders as (
    -- A version gives way to the newest of another email, so three emails are enough: its own, none, and one more.
    select *
    from (select *, row_number() over (partition by series, name, is_bare order by rank desc) as place
          from (select distinct on (series, name, is_bare, email) *
                from (select *, is_cancelled and not is_complete as is_bare from groups where joins) g
                order by series, name, is_bare, email, rank desc) newest) ranked
    where place <= 3
), rivals as materialized (
    -- A full join cannot be planned as a nested loop, which is quadratic when the statistics expect few rows.
    select a.rank, b.rank as other_rank, b.email as other_email,
           b.rank > a.rank and (a.id = b.id or not a.is_complete or (a.email = b.email) is not true) as is_replaced,
           a.is_complete and not a.is_cancelled and b.is_bare and b.stated_at >= a.stated_at and a.email <> b.email as is_cancelled
    from (select * from groups where seeks) a
    full join leaders b on (b.series, b.name) = (a.series, a.name)
), rides as (
    -- The time of a pass is often that of boarding, and markup may lack its offset. So a pass gives way to markup within 14
    -- hours on its route, or within 3 hours in its email or with its reference, unless that is another flight.
    --
    -- Time is cut into slots as long as that period. The period then consists of the start of one slot and the end of the
    -- one before, so two running maxima, one in each direction, find the newest markup without comparing pairs.
    select rank, is_pass, route, type, k.name collate "C" as name, k.needs_no_route, direction, x.at,
           x.at / (2 * k.reach + 1) as slot
    from versions,
         lateral (values ('route ' || route, 14 * 3600000000, false), ('email ' || email, 3 * 3600000000, type = 'flight'),
                         ('reference ' || reference, 3 * 3600000000, type = 'flight')) k(name, reach, needs_no_route),
         (values (1), (-1)) d(direction),
         -- In microseconds, shifted by whole slots so that it is positive.
         lateral (select 50000000 * (2 * k.reach + 1) + direction * micros + case when is_pass then k.reach else 0 end as at) x
    where counts and micros is not null and (is_pass or not is_pass and is_complete) and type is not null and k.name is not null
      and (select bool_or(is_pass) and not bool_and(is_pass) from versions)
), passes as (
    select rank, is_pass,
           case when needs_no_route and route is not null then max(rank) filter (where not is_pass and route is null) over so_far
                else max(rank) filter (where not is_pass) over so_far end as other_rank
    from rides
    window so_far as (partition by name, type collate "C", direction, slot order by at)
), outcomes as materialized (
    select v.*, r.canceller, (select array_agg(id order by rank) from versions)[r.winner] as winner
    from versions v
    full join (select rank, max(other_rank) filter (where is_replaced) as winner,
                      (array_agg(other_email order by other_rank desc) filter (where is_cancelled))[1] as canceller
               from (select * from rivals where is_replaced or is_cancelled
                     union all
                     select rank, other_rank, null, true, false from passes where is_pass) r
               group by rank) r using (rank)
), chosen as materialized (
    select stream, t, id, payload, winner, canceller
    from (select stream, t, id, payload, replaced_by, cancelled_by, canceller,
                 -- A bare cancellation may apply to several legs, so it must not be hidden together with one of them.
                 case when winner is not null and is_cancelled and not is_complete then id else winner end as winner
          from outcomes) c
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
