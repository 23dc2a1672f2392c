select coalesce(max(id), 0) from tail where shard_key = $1 and held is null
