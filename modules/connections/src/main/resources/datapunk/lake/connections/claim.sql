-- The new revision stops a process that has lost its lock without noticing.
update connection set revision = revision + 1, progress = null where shard_key = ? and id = ? and due <= now()
