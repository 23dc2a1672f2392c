-- One row if a play or video from $2 to $3 has a time zone that was guessed.
select true
from stream s
cross join lateral (
    select from item i
    where i.shard_key = $1 and i.stream = s.id::int and i.t >= $2 and i.t < $3 and i.attributes ? 'timeAlternatives'
    offset 0) i
where s.shard_key = $1 and s.kind = 'watch'
limit 1
