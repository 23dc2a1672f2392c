update live_device set key_hash = $3, key_expires = $4 where shard_key = $1 and id = $2 and not removed returning id
