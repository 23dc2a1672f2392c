update second_factor set last_step = ?, failures = 0 where shard_key = ?
