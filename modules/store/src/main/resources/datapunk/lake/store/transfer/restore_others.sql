delete from account where shard_key <> ?
