select shard_key, coalesce(name, ''), (extract(epoch from created) * 1000000)::bigint,
       deleted is not null or fence is not distinct from 'receiving', disabled
from account
order by shard_key
