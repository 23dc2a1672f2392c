update selection set status = ?, error = ?, updated = now() where shard_key = ? and id = ? and run = ? and status = 'running'
