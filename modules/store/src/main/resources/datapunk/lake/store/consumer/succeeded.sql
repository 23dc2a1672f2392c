update consumer set failures = 0, retry = null where shard_key = ? and name = any (?) and failures > 0
