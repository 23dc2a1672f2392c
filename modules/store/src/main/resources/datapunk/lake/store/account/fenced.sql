select shard_key from account where fence is not null
