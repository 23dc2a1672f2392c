-- The runs of consecutive UTC days in some periods ($2 to $3, milliseconds) that have measurements of some kinds ($4),
-- each with its first and last time. Reading the times of every day would be slow.
with days as (
    select b.day, array_agg(distinct s.id) as streams, b.day - row_number() over (order by b.day) as run
    from stream s
    cross join unnest($2::bigint[], $3::bigint[]) g(first, beyond)
    join series b on b.shard_key = $1 and b.stream = s.id and b.day >= (g.first / 86400000)::int and b.day < (g.beyond / 86400000)::int
    where s.shard_key = $1 and s.kind = any ($4)
      and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
    group by b.day
), runs as (
    select min(day) as first, max(day) as last,
           (min(array[day] || streams::int[]))[2:] as first_streams, (max(array[day] || streams::int[]))[2:] as last_streams
    from days
    group by run
)
select r.first * 86400000::bigint
           + (select min(b.t[1]) from series b where b.shard_key = $1 and b.stream = any (r.first_streams) and b.day = r.first),
       r.last * 86400000::bigint
           + (select max(b.t[b.n]) from series b where b.shard_key = $1 and b.stream = any (r.last_streams) and b.day = r.last)
from runs r
