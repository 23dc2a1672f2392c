update second_factor set failures = failures + 1, failed = clock_timestamp() where shard_key = ?
