-- How many items of some kinds ($2) start in parts of UTC days, from the seconds $3 to $4: the first second and the number.
-- Wall-clock times are left out. Rows need grouping only on a day that has more of them than keys.
with part as materialized (
    select first, floor(first / 86400.0)::int as day, to_timestamp(first) as t_from, to_timestamp(beyond) as t_to
    from unnest($3::bigint[], $4::bigint[]) p(first, beyond)
), stream_day as materialized (
    select d.stream::int, d.day, d.n = d.keys as is_unique
    from stream s
    join item_day d on d.shard_key = s.shard_key and d.stream = s.id
    where s.shard_key = $1 and s.kind = any ($2) and d.keys > 0
)
select p.first,
       sum(case when p.is_unique then
               (select count(*) from current_item i
                where i.shard_key = $1 and i.stream = p.stream and i.t >= p.t_from and i.t < p.t_to
                  and (i.attributes ?| array ['utcAssumed', 'floating', 'allDay']) is not true)
           else
               (select count(*)
                from (select from current_item i
                      where i.shard_key = $1 and i.stream = p.stream and i.t >= p.t_from and i.t < p.t_to
                      group by i.t, i.id
                      having bool_or(i.attributes ?| array ['utcAssumed', 'floating', 'allDay']) is not true) k)
           end)::bigint
-- A full join is never a nested loop, which a low estimate of the streams would make quadratic.
from (select * from part full join stream_day using (day) offset 0) p
where p.first is not null and p.stream is not null
group by p.first
