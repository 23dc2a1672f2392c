-- Like series_days with quarter hours, for the user's own devices. is_coarse is true if $5 is and the day has a measurement
-- that is longer than a quarter hour. Such a day begins like series_values if it is no larger than a rollup can be.
-- size is that of a day that has only one row. The full joins read each table as one range, whatever the statistics say.
select s.id, b.day, array_send(small.t), array_send(small.value), array_send(small.interval), array_send(small.device),
       s.feed, b.rollup, b.is_coarse, b.size
from stream s
cross join lateral (
    select b.*,
           case when not b.is_coarse
                 and (d.gen, s.id, d.day) <= (select gen, stream, day from consumer where shard_key = $1 and name = 'rollups')
                then array_send(r.at) || array_send(r.n) || array_send(r.sum) || array_send(r.min) || array_send(r.max) end as rollup
    from (select day, coalesce($5::boolean and 900000 < any (interval), false) as is_coarse, n as size, t, value, interval, device
          from series
          where shard_key = $1 and stream = s.id and day >= $3 and day < $4 and part = 0
          union all
          select day, coalesce(bool_or($5 and 900000 < any (interval)), false), null, null, null, null, null
          from series
          where shard_key = $1 and stream = s.id and day >= $3 and day < $4 and part > 0
          group by day) b
    full join (select * from rollup where shard_key = $1 and stream = s.id and day >= $3 and day < $4 and minutes = 15) r on r.day = b.day
    full join (select * from day_change where shard_key = $1 and stream = s.id and day >= $3 and day < $4) d on d.day = b.day
    order by b.day
    offset 0
) b
left join lateral (select b.t, b.value, b.interval, b.device where b.is_coarse and b.size <= 96) small on true
where s.shard_key = $1 and s.kind = $2 and b.day is not null
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
