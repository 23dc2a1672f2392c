select shard_key, last from event_log
