update reading set deleted = deleted + ? where shard_key = ? and id = ?
