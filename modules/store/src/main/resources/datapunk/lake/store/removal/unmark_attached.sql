delete from removed_item where shard_key = ? and id = any (?) and attached and not deleted
