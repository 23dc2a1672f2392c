-- The last stay and the last move that start at or before each of some instants ($2, milliseconds), and all deleted periods.
with asked as (select to_timestamp(t / 1000.0) as t from unnest($2::bigint[]) t)
select 'stay', (extract(epoch from s.t_start) * 1000)::bigint, (extract(epoch from s.t_end) * 1000)::bigint,
       array [s.lon, s.lat], '{}'::int[]
from stay s
where s.shard_key = $1 and s.t_start = any (array(
    select distinct (select max(b.t_start) from stay b where b.shard_key = $1 and b.t_start <= a.t) from asked a))
union all
select 'move', (extract(epoch from m.t_start) * 1000)::bigint, (extract(epoch from m.t_end) * 1000)::bigint, m.path, m.seconds
from move m
where m.shard_key = $1 and m.t_start = any (array(
    select distinct (select max(b.t_start) from move b where b.shard_key = $1 and b.t_start <= a.t) from asked a))
union all
select 'deleted', (extract(epoch from (value ->> 'start')::timestamptz) * 1000)::bigint,
       (extract(epoch from (value ->> 'end')::timestamptz) * 1000)::bigint, '{}', '{}'
from correction
where shard_key = $1 and value ->> 'kind' = 'delete'
