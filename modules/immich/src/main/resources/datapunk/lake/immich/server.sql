select url, api_key from immich_server where shard_key = $1 and not removing
