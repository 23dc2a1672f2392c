delete from session where shard_key = ? and secret_hash <> ?
