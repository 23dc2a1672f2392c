select data from pending where shard_key = %d
