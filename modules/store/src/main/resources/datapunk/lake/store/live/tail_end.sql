select coalesce(max(id), 0), exists (select from account where shard_key = $1 and fence is not null)
from tail
where shard_key = $1 and held is null
