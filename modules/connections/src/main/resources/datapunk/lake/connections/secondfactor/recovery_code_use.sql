update second_factor set recovery_hashes = array_remove(recovery_hashes, ?), failures = 0
where shard_key = ? and ? = any (recovery_hashes)
