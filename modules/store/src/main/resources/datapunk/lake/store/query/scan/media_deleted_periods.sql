-- The deleted periods in UTC milliseconds, and the instants of photos that lost their position in one that was undone.
-- Last: a number that grows with each change to photos.
with period as (
    select (value ->> 'start')::timestamptz as first, (value ->> 'end')::timestamptz as beyond
    from correction where shard_key = $1 and value ->> 'kind' = 'delete'
)
select (extract(epoch from first) * 1000)::bigint, (extract(epoch from beyond) * 1000)::bigint,
       (select coalesce(max(d.gen), 0) from day_change d
        where d.shard_key = $1 and d.stream = any (array(select id from stream where shard_key = $1 and kind = 'media')))
       + (select coalesce(max(c.gen), 0) from photo_change c where c.shard_key = $1)
from (
    select * from period
    union
    select i.t, i.t + interval '1 millisecond'
    from item i
    where i.shard_key = $1 and i.media is not null and i.attributes ? 'positionDeleted' and isfinite(i.t)
      and not exists (select from period p where i.t >= p.first and i.t < p.beyond)
) p
order by 1, 2
