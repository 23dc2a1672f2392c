select stream, month, tile, at, n from cell_month where shard_key = %d
