update selection
set action = ?, originals = ?, attachments = ?, status = 'running', run = run + 1, done = 0, position = 0,
    missing = 0, error = '', updated = now()
where shard_key = ? and id = ?
