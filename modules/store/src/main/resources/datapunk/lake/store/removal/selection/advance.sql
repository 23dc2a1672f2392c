update selection set done = ?, missing = missing + ?, hidden = hidden + ?, updated = now() where shard_key = ? and id = ?
