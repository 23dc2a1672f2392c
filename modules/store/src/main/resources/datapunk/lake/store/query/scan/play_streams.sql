select id::int from stream where shard_key = $1 and kind = 'watch'
