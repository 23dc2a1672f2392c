select from removed_item where shard_key = %1$d and stream = %2$d and not deleted limit 1
