update immich_server
set attempted = now(), synced = now(), problem = null, changed_since = $3, compared = case when $4 then now() else compared end,
    fingerprint = $5
where shard_key = $1 and revision = $2
