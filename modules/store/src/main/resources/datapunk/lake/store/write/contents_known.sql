select from reading where shard_key = ? and content = any (?) limit 1
