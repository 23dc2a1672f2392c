-- Like series_days with quarter hours, for the user's own devices. is_coarse is true if $5 is and the day has a measurement
-- that is longer than a quarter hour. The last column is the size of a day that has only one row.
select s.id, s.feed, b.day, r.at is not null, array_send(r.at), array_send(r.n), array_send(r.sum), array_send(r.min),
       array_send(r.max), b.is_coarse, b.size
from stream s
cross join lateral (
    select b.day, coalesce(bool_or($5::boolean and 900000 < any (b.interval)), false) as is_coarse,
           max(b.n) filter (where b.part = 0) as size
    from series b
    where b.shard_key = $1 and b.stream = s.id and b.day >= $3 and b.day < $4
    group by b.day
) b
left join lateral (
    select r.*
    from rollup r
    join consumer c on c.shard_key = $1 and c.name = 'rollups'
    join day_change d on d.shard_key = $1 and d.stream = s.id and d.day = b.day
    where r.shard_key = $1 and r.stream = s.id and r.day = b.day and r.minutes = 15 and not b.is_coarse
      and (d.gen, d.stream, d.day) <= (c.gen, c.stream, c.day)
    limit 1
) r on true
where s.shard_key = $1 and s.kind = $2
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
