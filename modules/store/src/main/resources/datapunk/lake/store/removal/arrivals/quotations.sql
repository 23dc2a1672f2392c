select id, quotations from removed_item where shard_key = ? and stream = ? and deleted and not conversation
