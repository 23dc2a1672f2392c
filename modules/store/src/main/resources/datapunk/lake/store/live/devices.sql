-- The devices of an account with their balance, and their last position and charge up to millisecond $3 of day $2.
-- These are read from the blocks, so nothing that was forgotten or deleted stays behind here.
select d.*, j.*, usual.silence,
       p.day * 86400000::bigint + p.t[p.at] as time, p.lon[p.at] as lon, p.lat[p.at] as lat,
       p.accuracy[least(p.at, cardinality(p.accuracy))] as accuracy,
       p.altitude[least(p.at, cardinality(p.altitude))] as altitude,
       p.speed[least(p.at, cardinality(p.speed))] as speed,
       p.course[least(p.at, cardinality(p.course))] as course,
       c.day * 86400000::bigint + c.t[c.at] as battery_time, c.value[c.at] as battery
from live_device d
cross join lateral (
    select coalesce(max(last) filter (where day <= current_date + 1), max(last)) as last,
           coalesce(sum(stored), 0)::bigint as stored, coalesce(sum(duplicate), 0)::bigint as duplicate,
           coalesce(sum(superseded), 0)::bigint as superseded, coalesce(sum(rejected), 0)::bigint as rejected
    from journal where shard_key = $1 and device = d.id
) j
left join lateral (
    select percentile_disc(0.5) within group (order by silence) as silence
    from (select silence from journal where shard_key = $1 and device = d.id order by day desc limit 14) days
    having count(*) >= 3
) usual on true
left join stream fixes on fixes.shard_key = $1 and fixes.feed = 'live.' || d.id and fixes.kind = 'fix'
left join stream charge on charge.shard_key = $1 and charge.feed = 'live.' || d.id and charge.kind = 'battery'
left join lateral (
    select b.*, case when b.day < $2::int then b.n else width_bucket($3::int, b.t) end as at
    from block b
    where b.shard_key = $1 and b.stream = fixes.id and b.day <= $2 and (b.day < $2 or b.t[1] <= $3)
    order by b.day desc, b.part desc limit 1
) p on true
left join lateral (
    select b.*, case when b.day < $2 then b.n else width_bucket($3, b.t) end as at
    from series b
    where b.shard_key = $1 and b.stream = charge.id and b.day <= $2 and (b.day < $2 or b.t[1] <= $3)
    order by b.day desc, b.part desc limit 1
) c on true
where d.shard_key = $1 and not d.removed
order by d.created, d.id
