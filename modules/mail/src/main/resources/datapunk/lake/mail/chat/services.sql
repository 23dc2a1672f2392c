-- The number of conversations of each service. There is no row while the list of conversations is behind.
select coalesce((select services from conversation_total where shard_key = $1), '{}') where conversations_current($1)
