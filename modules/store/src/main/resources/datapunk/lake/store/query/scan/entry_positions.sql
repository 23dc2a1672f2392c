-- Five fixes of each block of some days ($2 to $3), the first and the last among them: milliseconds, longitude, latitude.
select b.day * 86400000::bigint + b.t[k.at], b.lon[k.at], b.lat[k.at]
from stream s
join block b on b.shard_key = $1 and b.stream = s.id and b.day between $2 and $3
cross join lateral (select distinct 1 + (b.n - 1) * quarter / 4 as at from generate_series(0, 4) quarter) k
where s.shard_key = $1 and s.kind = 'fix' and b.n > 0
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
order by 1, 2, 3
