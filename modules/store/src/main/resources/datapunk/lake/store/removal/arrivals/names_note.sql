update removed_item set names = array(select distinct unnest(names || ?::uuid[])) where shard_key = ? and id = ?
