update media_file set settled = true where shard_key = $1 and source = $2 and item = $3 and entry = $4 and start = $5
