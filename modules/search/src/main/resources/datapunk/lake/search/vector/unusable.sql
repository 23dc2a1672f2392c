-- $2: model; $3: its dimensions, or 0 if it is not loaded.
select count(*)
from embedding
where shard_key = $1
  and (model = $2 and $3::int > 0 and length(vector) <> $3::int
       or number > coalesce((select last from embedding_state where shard_key = $1), 0))
