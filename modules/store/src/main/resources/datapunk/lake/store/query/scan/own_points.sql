-- The number of points from $2 to before $3 (milliseconds), without those of other people's devices.
select count(*)
from stream s
join block b on b.shard_key = $1 and b.stream = s.id
    and b.day between floor($2::bigint / 86400000.0)::int and floor($3::bigint / 86400000.0)::int
cross join lateral unnest(b.t) p(t)
where s.shard_key = $1 and s.kind = 'fix'
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
  and b.day * 86400000::bigint + p.t >= $2 and b.day * 86400000::bigint + p.t < $3
