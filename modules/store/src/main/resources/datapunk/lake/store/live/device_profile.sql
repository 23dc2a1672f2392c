select name, own, forwards, friends, settings from live_device where shard_key = ? and id = ? and not removed
