update mail_state set gen = ?, day = ? where shard_key = ?
