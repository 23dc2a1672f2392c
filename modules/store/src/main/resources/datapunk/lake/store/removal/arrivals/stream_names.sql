select kind, feed from stream where shard_key = ? and id = ?
