-- The stays and moves that begin within 90 days of the first one after $2, in order. A stay has no mode.
with page as (
    select least((select min(t_start) from stay where shard_key = $1 and t_start > $2),
                 (select min(t_start) from move where shard_key = $1 and t_start > $2)) + interval '90 days' as ends
)
select t_start, t_end, null as mode, array_send(array[lon, lat]) as path, null::bytea as seconds,
       fixes > 0 and not corrected as follows_points
from stay where shard_key = $1 and t_start > $2 and t_start <= (select ends from page)
union all
select t_start, t_end, mode, array_send(path), array_send(seconds), false
from move where shard_key = $1 and t_start > $2 and t_start <= (select ends from page)
order by 1, 2
