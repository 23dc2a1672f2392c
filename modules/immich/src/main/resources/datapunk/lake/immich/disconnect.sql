delete from immich_server where shard_key = $1 returning 1
