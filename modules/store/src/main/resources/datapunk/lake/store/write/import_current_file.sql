update import set current_file = nullif(?, '') where shard_key = ? and id = ? and finished is null
