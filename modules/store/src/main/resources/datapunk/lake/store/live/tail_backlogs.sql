select shard_key, count(*) - count(held), count(held), coalesce(max(held), '')
from tail
where shard_key not in (select shard_key from account where fence is not null)
group by shard_key
