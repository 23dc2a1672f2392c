update removed_item set copies = true where shard_key = ? and entry = ? and kind = 'document'
