select from selection where shard_key = ? and id = ? for update
