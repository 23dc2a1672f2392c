-- The stays that overlap a period ($2 to $3), in order: start and end in milliseconds, longitude, latitude.
select (extract(epoch from s.t_start) * 1000)::bigint, (extract(epoch from s.t_end) * 1000)::bigint, s.lon, s.lat
from stay s
where s.shard_key = $1 and s.t_start < $3::timestamptz and s.t_end > $2::timestamptz
  and s.t_start >= coalesce(
      (select max(b.t_start) from stay b where b.shard_key = $1 and b.t_start <= $2::timestamptz), $2::timestamptz)
order by s.t_start
