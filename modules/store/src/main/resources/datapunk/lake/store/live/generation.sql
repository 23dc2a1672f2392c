select coalesce(max(gen), 0) from generation where shard_key = ?
