select shard_key from generation order by 1
