select coalesce(max(gen), 0), coalesce(max(epoch), 0) from generation where shard_key = ?
