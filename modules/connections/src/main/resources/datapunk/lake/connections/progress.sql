-- A sync that has just ended is no longer due, and its last progress must not come back.
update connection set progress = ?::jsonb where shard_key = ? and id = ? and due <= now()
