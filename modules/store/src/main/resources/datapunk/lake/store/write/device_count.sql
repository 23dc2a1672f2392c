select count(*) from device where shard_key = ?
