-- The first $5 days of stream $2 from day $3 to before day $4.
(select distinct day from block where shard_key = $1 and stream = $2 and day >= $3 and day < $4 order by day limit $5::int)
union all
(select distinct day from series where shard_key = $1 and stream = $2 and day >= $3 and day < $4 order by day limit $5)
order by day
