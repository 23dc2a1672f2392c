update second_factor set recovery_hashes = string_to_array(?, ',') where shard_key = ?
