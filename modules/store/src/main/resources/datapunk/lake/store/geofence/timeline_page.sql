-- The first stay or move that begins after $2, and those that begin within 90 days of it and no later than $3, in
-- order. A stay has no mode.
with page as (
    select greatest(begins, least(begins + interval '90 days', $3)) as ends
    from least((select min(t_start) from stay where shard_key = $1 and t_start > $2),
               (select min(t_start) from move where shard_key = $1 and t_start > $2)) as begins
)
select t_start, t_end, null as mode, array_send(array[lon, lat]) as path, null::bytea as seconds,
       fixes > 0 and not corrected as follows_points
from stay where shard_key = $1 and t_start > $2 and t_start <= (select ends from page)
union all
select t_start, t_end, mode, array_send(path), array_send(seconds), false
from move where shard_key = $1 and t_start > $2 and t_start <= (select ends from page)
order by 1, 2
