select distinct lon, lat from stay where shard_key = $1
