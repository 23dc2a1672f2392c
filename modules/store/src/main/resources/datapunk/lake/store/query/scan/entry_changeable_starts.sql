-- The starts, in seconds, of the items of some kinds ($2) whose time may change, except for wall-clock times.
select floor(extract(epoch from max(i.t_start)))::bigint
from stream s
join current_item i on i.shard_key = s.shard_key and i.stream = s.id
where s.shard_key = $1 and s.kind = any ($2) and i.t = '-infinity'
group by i.stream, i.id
having isfinite(max(i.t_start)) and bool_or(i.attributes ?| array ['utcAssumed', 'floating', 'allDay']) is not true
