select distinct entry from removed_item where shard_key = ? and entry = any (?)
