update import set attempt_skipped = ? where shard_key = ? and id = ?
