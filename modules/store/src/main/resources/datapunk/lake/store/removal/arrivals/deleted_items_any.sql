select from removed_item where shard_key = ? and deleted limit 1
