-- The last points of each live device up to a time, oldest first. There are several, because the last may be inaccurate.
select d.id, p.day * 86400000::bigint + p.t[i] as time, p.lon[i], p.lat[i],
       p.accuracy[least(i, cardinality(p.accuracy))]
from (values (?::int, ?::int, ?::int)) as asked (shard, day, millis)
join live_device d on d.shard_key = shard and not d.removed
join stream s on s.shard_key = shard and s.feed = 'live.' || d.id and s.kind = 'fix'
cross join lateral (
    select b.*, case when b.day < asked.day then b.n else width_bucket(millis, b.t) end as at
    from block b
    where b.shard_key = shard and b.stream = s.id and b.day <= asked.day and (b.day < asked.day or b.t[1] <= millis)
    order by b.day desc, b.part desc limit 1
) p
cross join generate_series(greatest(1, p.at - 19), p.at) i
order by d.id, i
