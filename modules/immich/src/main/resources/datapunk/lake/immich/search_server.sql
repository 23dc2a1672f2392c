select url, api_key, has_edits from immich_server where shard_key = $1 and smart_search and not removing
