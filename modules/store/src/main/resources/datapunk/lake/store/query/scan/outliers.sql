select t_start, t_end, lon, lat, fixes, reason
from outlier
where shard_key = $1 and t_end >= $2 and t_start < $3
order by t_start, reason, lon, lat
