select body, gzip from way_tile where shard_key = $1 and z = $2 and x = $3 and y = $4
