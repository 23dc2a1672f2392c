delete from second_factor where shard_key = ?
