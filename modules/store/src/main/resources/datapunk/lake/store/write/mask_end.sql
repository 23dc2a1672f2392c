-- A reading that was made without masking is no longer what turning the masking off would give.
update reading r set remasked = a.masking, masking = case when r.masking = 0 then -1 else r.masking end
from (values (?::int, ?::int)) a(shard, masking)
where shard_key = a.shard and greatest(r.masking, remasked) < a.masking
