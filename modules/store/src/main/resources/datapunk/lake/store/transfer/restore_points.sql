select coalesce(sum(n), 0) from block where shard_key = ?
