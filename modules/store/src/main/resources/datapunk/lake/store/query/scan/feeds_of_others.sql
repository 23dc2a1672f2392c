select 'live.' || id from live_device where shard_key = $1 and not own and 'live.' || id = any ($2)
