update removed_item set attachments = true where shard_key = ? and entry = any (?) and kind in ('chat', 'call')
