-- If account $1 shares its position: all accounts that do, with their last position up to millisecond $3 of day $2.
-- A position is history, and is left out, if a newer one was deleted, or if its device has sent nothing since the day
-- before the account opted in. A battery level is left out if it is a day older than the position.
-- A newest time in the future is from before the clock was set back.
with member as (
    select m.*, a.name, a.display_name
    from family_member m
    join account a using (shard_key)
    where not a.disabled and coalesce(a.fence, 'leaving') = 'leaving'
)
select m.shard_key, m.name, m.display_name, caller.device as own_device,
       p.time, p.lon, p.lat, p.accuracy, c.battery
from member caller
cross join member m
left join lateral (
    select d.id as device, f.time, b.lon[b.at] as lon, b.lat[b.at] as lat,
           b.accuracy[least(b.at, cardinality(b.accuracy))] as accuracy
    from live_device d
    join stream s on s.shard_key = d.shard_key and s.feed = 'live.' || d.id and s.kind = 'fix'
        -- The route of a workout is not a live position.
        and d.settings ->> 'app' is distinct from 'health-auto-export'
    cross join lateral (
        select last, newest from journal j
        where j.shard_key = d.shard_key and j.device = d.id and j.day <= current_date + 1
        order by j.day desc limit 1
    ) j
    cross join lateral (
        select b.*, case when b.day < $2::int then b.n else width_bucket($3::int, b.t) end as at
        from block b
        where b.shard_key = d.shard_key and b.stream = s.id and b.day <= $2 and (b.day < $2 or b.t[1] <= $3)
        order by b.day desc, b.part desc limit 1
    ) b
    cross join lateral (select b.day * 86400000::bigint + b.t[b.at] as time) f
    where d.shard_key = m.shard_key and d.own and not d.removed and d.id = coalesce(m.device, d.id)
      and f.time >= m.earliest and (f.time >= j.newest or j.newest > $2 * 86400000::bigint + $3)
      and j.last >= extract(epoch from m.since - interval '24 hours') * 1000
    order by f.time desc, d.id limit 1
) p on true
left join stream charge on charge.shard_key = m.shard_key and charge.feed = 'live.' || p.device and charge.kind = 'battery'
left join lateral (
    select b.value[at] as battery, b.day * 86400000::bigint + b.t[at] as time
    from series b, lateral (select case when b.day < $2 then b.n else width_bucket($3, b.t) end as at) i
    where b.shard_key = m.shard_key and b.stream = charge.id and b.day <= $2 and (b.day < $2 or b.t[1] <= $3)
    order by b.day desc, b.part desc limit 1
) c on c.time >= p.time - 86400000
where caller.shard_key = $1
order by lower(m.name), m.shard_key
