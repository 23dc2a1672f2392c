select id from session where shard_key = $1 and secret_hash = $2 and created between now() - make_interval(mins => $3) and now()
