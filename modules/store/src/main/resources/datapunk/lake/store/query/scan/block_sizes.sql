-- The number of fixes of some days by the hour in which their rows begin, counted from the epoch.
select b.day * 24::bigint + greatest(b.part - 1, 0), sum(b.n)
from unnest($2::bigint[], $3::int[]) k(stream, day)
join block b on b.shard_key = $1 and b.stream = k.stream and b.day = k.day
group by 1
order by 1
