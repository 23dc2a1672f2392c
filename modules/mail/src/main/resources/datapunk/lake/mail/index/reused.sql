select key from mail_reused where shard_key = ?
