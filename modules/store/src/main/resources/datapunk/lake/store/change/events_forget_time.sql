delete from event where shard_key = ? and time >= ? and time < ?
