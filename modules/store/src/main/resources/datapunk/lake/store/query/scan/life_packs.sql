-- The packs that overlap a period ($2 to $3), in order: their stays if $4, else their moves, and the end of their span.
select case when $4 then stays else moves end, t_start + '720 hours'
from timeline_pack
where shard_key = $1 and t_start < $3::timestamptz and t_end > $2::timestamptz
order by t_start
