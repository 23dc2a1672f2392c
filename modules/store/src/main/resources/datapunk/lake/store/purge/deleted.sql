select shard_key, (extract(epoch from now() - deleted) * 1000)::bigint as age, name is null as finished
from account
where deleted is not null
order by shard_key
