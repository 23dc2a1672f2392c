update removed_item set entry = ? where shard_key = ? and entry = ?
