-- Like entry_stays for the periods ($3 to $4) around some instants ($2). Each row ends with its instant.
select (extract(epoch from s.t_start) * 1000)::bigint, (extract(epoch from s.t_end) * 1000)::bigint, s.lon, s.lat, p.instant
from unnest($2::bigint[], $3::timestamptz[], $4::timestamptz[]) p(instant, begins, ends)
cross join lateral (
    select t_start, t_end, lon, lat
    from stay s
    where s.shard_key = $1 and s.t_start < p.ends and s.t_end > p.begins
      and s.t_start >= coalesce((select max(b.t_start) from stay b where b.shard_key = $1 and b.t_start <= p.begins), p.begins)
    offset 0) s
order by s.t_start
