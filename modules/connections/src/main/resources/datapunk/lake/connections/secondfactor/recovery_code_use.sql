update second_factor set recovery_hashes = array_replace(recovery_hashes, ?, ?), failures = 0
where shard_key = ? and ? = any (recovery_hashes)
