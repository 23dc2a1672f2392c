select shard_key, name from account where deleted is null order by shard_key
