select h.hash, e.vector
from unnest($3::bigint[]) h(hash)
cross join lateral (select vector from embedding where shard_key = $1 and hash = h.hash and model = $2 limit 1) e
