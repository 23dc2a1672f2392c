select stream, day, part::int, n from block where shard_key = %d order by stream, day, part
