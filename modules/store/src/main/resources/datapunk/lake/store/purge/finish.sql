update account set name = null where shard_key = ? and deleted is not null
