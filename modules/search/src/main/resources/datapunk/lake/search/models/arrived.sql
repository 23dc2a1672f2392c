-- Whether an account has embeddings of a model although this lake has never chosen one. The order of hashes makes the
-- first rows a random sample. $1: the account, or 0 for any; $2: the model.
select
from embedding_state s
cross join lateral (select model from embedding where shard_key = s.shard_key order by hash limit 50) e
where $1::int in (0, s.shard_key) and e.model = $2 and (select search_model from lake) is null
limit 1
