-- When the timeline does not use the points of the main device: they are outliers, or another device was used.
select t_start, t_end from outlier where shard_key = $1 and t_end >= $2 and t_start <= $3
union all
select t_start, t_end from filling where shard_key = $1 and t_end >= $2 and t_start <= $3
