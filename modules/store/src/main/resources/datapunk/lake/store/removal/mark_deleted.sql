-- Also marks the hidden items of an entry that are not in the lake now, because their import was undone.
update removed_item set deleted = true where shard_key = ? and entry = ?
