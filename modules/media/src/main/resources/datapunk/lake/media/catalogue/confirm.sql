update media_source set confirmed = true where shard_key = $1 and id = any ($2::uuid[])
