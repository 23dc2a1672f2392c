select given from import where shard_key = ? and id = ?
