select * from live_device where shard_key = $1 and coalesce(gateway, '') = $2 and tag = $3 and not removed
