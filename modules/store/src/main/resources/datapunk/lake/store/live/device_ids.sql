select id, not removed from live_device where shard_key = $1
