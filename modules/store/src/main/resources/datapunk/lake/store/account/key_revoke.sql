delete from api_key k using account a
where k.shard_key = $1 and k.id = $2 and a.shard_key = k.shard_key
returning k.shard_key, a.name as account, k.id, k.name, k.kinds, k.created, k.last_used, k.expires
