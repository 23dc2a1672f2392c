select from account where shard_key = $1 and fence is not null
