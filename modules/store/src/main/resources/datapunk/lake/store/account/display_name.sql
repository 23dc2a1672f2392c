select display_name from account where shard_key = $1
