update reading set cut = '{}' where shard_key = ? and id = ? and cut is null
