select stream, day, %s from block where shard_key = %d
