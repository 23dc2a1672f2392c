select coalesce(jsonb_agg(d), '[]') from live_device d where shard_key = ?
