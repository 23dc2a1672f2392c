select k.shard_key, a.name as account, k.id, k.name, k.kinds, k.created, k.last_used, k.expires
from api_key k join account a using (shard_key)
where k.shard_key = $1
order by k.created, k.id
