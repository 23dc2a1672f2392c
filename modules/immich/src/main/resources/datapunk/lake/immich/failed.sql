update immich_server set attempted = now(), problem = $3 where shard_key = $1 and revision = $2
