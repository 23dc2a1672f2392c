select shard_key, name, epoch, fence is not null
from account
where deleted is null and name is not null and (fence is not null or epoch > 0 or shard_key = any ($1::int[]))
