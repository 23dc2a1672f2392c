delete from original_lock where shard_key = ? and place = ? and key = any (?::text[]) and not deleting
