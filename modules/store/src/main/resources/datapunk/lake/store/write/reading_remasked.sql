-- A reading that is resumed under other masking rules is outdated whichever rules apply later.
update reading set masking = -1, remasked = least(remasked, a.masking)
from (values (?::int, ?::uuid, ?::int)) a(shard, id, masking)
where shard_key = a.shard and reading.id = a.id and reading.masking <> a.masking and not complete
