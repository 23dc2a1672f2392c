update event set first_day = null, end_day = null, days = null where shard_key = ? and first_day is not null
