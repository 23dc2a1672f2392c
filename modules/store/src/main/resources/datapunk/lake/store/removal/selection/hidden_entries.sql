select count(distinct entry) from removed_item where shard_key = ? and not deleted
