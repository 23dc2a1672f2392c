select from tail where shard_key = ? and held is null and id <= ? limit 1
