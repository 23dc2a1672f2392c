select secret from media_state where shard_key = $1
