-- The lowered counts of a kind ($2) on the days from $3 to $4, both included.
select s.feed, o.start, o.length, o.device, o.value
from stream s
join lowered_total o on o.shard_key = $1 and o.stream = s.id and o.day between $3 and $4
where s.shard_key = $1 and s.kind = $2
