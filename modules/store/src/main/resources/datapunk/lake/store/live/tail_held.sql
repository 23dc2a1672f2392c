select id from tail where shard_key = $1 and held is not null order by id limit 1000
