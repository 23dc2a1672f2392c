select shard_key, coalesce(name, ''), (extract(epoch from created) * 1000000)::bigint, deleted is not null, disabled
from account
order by shard_key
