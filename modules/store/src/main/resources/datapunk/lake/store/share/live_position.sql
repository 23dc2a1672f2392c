-- The last position of an own device ($2, or any) from time $3 up to millisecond $5 of day $4.
select f.time, b.lon[i.at] as lon, b.lat[i.at] as lat, b.accuracy[least(i.at, cardinality(b.accuracy))] as accuracy
from live_device d
join stream s on s.shard_key = d.shard_key and s.feed = 'live.' || d.id and s.kind = 'fix'
    -- The route of a workout is not a live position.
    and d.settings ->> 'app' is distinct from 'health-auto-export'
cross join lateral (
    select * from block b
    where b.shard_key = d.shard_key and b.stream = s.id and b.day <= $4::int and (b.day < $4 or b.t[1] <= $5::int)
    order by b.day desc, b.part desc limit 1
) b
cross join lateral (select case when b.day < $4 then b.n else width_bucket($5, b.t) end as at) i
cross join lateral (select b.day * 86400000::bigint + b.t[i.at] as time) f
where d.shard_key = $1 and d.own and not d.removed and d.id = coalesce($2::text, d.id) and f.time >= $3::bigint
order by f.time desc, d.id
limit 1
