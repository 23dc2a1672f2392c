-- The rows of some days that may have records from $4 to before $5 (milliseconds), with their positions in their days.
select stream, day, part, before, n, weight
from (
    select b.stream, b.day, b.part, b.n, %2$s as weight, b.t, b.day * 86400000::bigint as midnight,
           b.day * 86400000::bigint + (b.part - 1) / 1000 * 3600000 as hour,
           (sum(b.n) over (partition by b.day, b.stream order by b.part) - b.n)::int as before
    from unnest($2::bigint[], $3::int[]) k(stream, day)
    join %1$s b on b.shard_key = $1 and b.stream = k.stream and b.day = k.day
) b
where case when part = 0 or hour >= $4::bigint and hour + 3600000 <= $5::bigint then true
           when hour >= $5 or hour + 3600000 <= $4 then false
           else midnight + t[n] >= $4 and midnight + t[1] < $5 end
order by day, stream, part
