select shard_key, count(*) - count(held), count(held), coalesce(max(held), '') from tail group by shard_key
