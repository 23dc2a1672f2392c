select shard_key, event_id(l, last) from event_log l
