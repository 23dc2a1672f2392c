select key, state = 'clean', is_records from upload_rewrite where shard_key = ?
