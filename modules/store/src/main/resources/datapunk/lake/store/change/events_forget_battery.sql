update event set battery = null where shard_key = ? and battery is not null
