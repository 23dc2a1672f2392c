update selection set position = ?, done = done + ?, missing = missing + ?, updated = now() where shard_key = ? and id = ?
