with k as (
    insert into api_key (shard_key, name, kinds, key_hash, expires) values ($1, $2, $3, $4, $5)
    on conflict (shard_key, name) do nothing
    returning shard_key, id, name, kinds, created, last_used, expires
)
select k.shard_key, a.name as account, k.id, k.name, k.kinds, k.created, k.last_used, k.expires
from k join account a using (shard_key)
