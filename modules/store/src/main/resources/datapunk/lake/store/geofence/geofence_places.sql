select lon, lat, name from place where shard_key = ?
