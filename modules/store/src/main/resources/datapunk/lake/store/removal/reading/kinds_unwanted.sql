update import
set without = array(select k from unnest(?::text[] || without) k group by k order by k)
where shard_key = ? and id = any (?)
