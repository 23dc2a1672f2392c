select id from journal where shard_key = ?
