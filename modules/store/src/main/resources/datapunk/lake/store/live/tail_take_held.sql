delete from tail where shard_key = %d and id = %d returning data
