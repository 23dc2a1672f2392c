delete from quarantine where shard_key = ? and reading_id = any (?)
