update immich_server set smart_search = $2 where shard_key = $1 and not removing returning 1
