update immich_server set attempted = null, compared = case when not $2 then compared end, revision = revision + 1
where shard_key = $1 and not removing
returning 1
