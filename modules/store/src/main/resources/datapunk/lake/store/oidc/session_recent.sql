select id from session where shard_key = $1 and secret_hash = $2 and created > now() - make_interval(mins => $3)
