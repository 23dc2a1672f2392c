-- The number of points of the moves that overlap a period. Moves do not overlap each other.
select coalesce(sum(cardinality(path)), 0) / 2
from move
where shard_key = $1 and t_start < $3 and t_end > $2
  and t_start >= coalesce((select max(t_start) from move where shard_key = $1 and t_start <= $2), $2)
