select coalesce(family, id) from removed_item where shard_key = ? and kind = 'document'
