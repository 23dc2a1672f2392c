delete from event where shard_key = ? and device = ? and received = coalesce(?::date, received)
