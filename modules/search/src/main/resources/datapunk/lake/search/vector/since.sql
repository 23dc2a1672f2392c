-- Embeddings of all models in the order of insertion, with the vectors of one. $2: model; $3, $4: range of numbers.
select number, hash, case when model = $2 then vector end
from embedding
where shard_key = $1 and number > $3 and number <= $4
order by number
limit 5000
