update removed_item set copies = true where shard_key = ? and entry = any (?) and kind = 'document' and not attached
