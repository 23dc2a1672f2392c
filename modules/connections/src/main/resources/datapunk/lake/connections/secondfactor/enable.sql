update second_factor set enabled = now(), last_step = ? where shard_key = ?
