update reading
set deleted_periods = array(select distinct p from unnest(deleted_periods || int8range(?, ?)) p order by p)
where shard_key = ? and id = any (?)
