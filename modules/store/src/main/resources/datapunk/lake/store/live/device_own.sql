select own from live_device where shard_key = $1 and id = $2 and not removed
