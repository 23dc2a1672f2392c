update selection_item set is_hidden = ? where shard_key = ? and selection = ? and position = any (?)
