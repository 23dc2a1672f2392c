update import_file set reading_id = ? where shard_key = ? and reading_id = ? and import_id = any (?)
