update account set name = null, display_name = null where shard_key = ? and deleted is not null
