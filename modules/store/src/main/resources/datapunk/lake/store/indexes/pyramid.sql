select stream, month, level::int, tile, cells from pyramid where shard_key = %d
