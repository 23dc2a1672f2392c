delete from immich_server where shard_key = $1 and revision = $2
