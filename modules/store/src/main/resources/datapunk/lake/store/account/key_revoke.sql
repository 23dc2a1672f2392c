delete from api_key where shard_key = $1 and id = $2
