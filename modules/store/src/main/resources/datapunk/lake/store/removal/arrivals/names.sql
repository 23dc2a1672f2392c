select unnest(names) from removed_item where shard_key = ? and names <> '{}'
