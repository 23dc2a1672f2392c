select from import where shard_key = ? and id = ? and connection is not null
