select coalesce(max(ordinal) + 1, 0) from import_file where shard_key = ? and import_id = ?
