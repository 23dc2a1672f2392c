-- How many items of some kinds ($2) start in each quarter of an hour: its first second, whether that is wall-clock time,
-- and the number.
select floor(extract(epoch from e.start) / 900)::bigint * 900, e.is_wall_clock, count(*)
from (select max(coalesce(i.t_start, i.t)) as start,
             coalesce(bool_or(i.attributes ?| array ['utcAssumed', 'floating', 'allDay']), false) as is_wall_clock
      from stream s
      join current_item i on i.shard_key = s.shard_key and i.stream = s.id
      where s.shard_key = $1 and s.kind = any ($2)
      group by i.stream, i.t, i.id) e
where isfinite(e.start)
group by 1, 2
