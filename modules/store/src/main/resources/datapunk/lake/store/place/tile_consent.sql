select host from tile_consent where shard_key = $1
