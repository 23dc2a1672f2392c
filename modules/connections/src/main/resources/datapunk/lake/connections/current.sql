select from connection where shard_key = ? and id = ? and revision = ? for update
