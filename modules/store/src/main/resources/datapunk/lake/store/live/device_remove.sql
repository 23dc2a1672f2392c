update live_device set removed = true, key_hash = null, key_expires = null, settings = settings || '{"secret": ""}'
where shard_key = ? and ? in (id, gateway)
returning id
