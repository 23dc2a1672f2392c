-- The user's own positions around a time (UTC milliseconds), one for every ten minutes, and the zones of deletions.
with asked as (
    select shard, to_timestamp(at / 1000.0) - interval '40 hours' as begins,
           to_timestamp(at / 1000.0) + interval '40 hours' as ends, (at / 86400000)::int as day
    from (values (?::int, ?::bigint)) v(shard, at)
), positions as (
    -- A binary search in each block finds its first point of every ten minutes. "offset 0" decompresses it only once.
    select p.time, c.lon[k.at] / 1e7 as lon, c.lat[k.at] / 1e7 as lat
    from asked a
    join stream s on s.shard_key = a.shard and s.kind = 'fix'
    join block b on b.shard_key = s.shard_key and b.stream = s.id and b.day between a.day - 2 and a.day + 2
    cross join lateral (
        select b.t || '{}'::int[] as t, b.lon || '{}'::int[] as lon, b.lat || '{}'::int[] as lat offset 0) c
    cross join lateral (
        select distinct width_bucket(step * 600000 - 1, c.t) + 1 as at
        from generate_series(c.t[1] / 600000, c.t[b.n] / 600000) step) k
    cross join lateral (select to_timestamp(b.day * 86400::float8 + c.t[k.at] / 1000.0) as time) p
    where p.time between a.begins and a.ends
      and s.id not in (select id from stream_of_others o where o.shard_key = a.shard)
    union all
    select i.t, st_x(st_centroid(i.geom)), st_y(st_centroid(i.geom))
    from asked a
    join stream s on s.shard_key = a.shard and s.kind in ('stay', 'move', 'path', 'workout', 'media')
    join item i on i.shard_key = s.shard_key and i.stream = s.id and i.t between a.begins and a.ends
    where i.geom is not null and s.id not in (select id from stream_of_others o where o.shard_key = a.shard)
)
select * from (
    select distinct on (floor(extract(epoch from time) / 600))
           (extract(epoch from time) * 1000)::bigint, lon::float8, lat::float8, null::text
    from positions
    order by floor(extract(epoch from time) / 600), time
) sampled
union all
select (extract(epoch from c.at) * 1000)::bigint, 0, 0, c.value ->> 'zone'
from asked a
join correction c on c.shard_key = a.shard and c.at between a.begins and a.ends
where c.value ->> 'kind' = 'delete' and c.value -> 'zone' is not null
