update live_device set entry_shard = $3, mqtt = $4
where shard_key = $1 and id = $2 and (entry_shard, mqtt) <> ($3, $4)
returning id
