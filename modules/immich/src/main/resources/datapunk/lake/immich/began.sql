update immich_server set has_edits = $3, missing_permissions = $4 where shard_key = $1 and revision = $2
