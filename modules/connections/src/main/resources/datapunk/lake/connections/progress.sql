update connection set progress = ?::jsonb where shard_key = ? and id = ?
