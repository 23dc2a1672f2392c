select key, value from connection_cursor where shard_key = ? and connection = ? and starts_with(key, ?)
