select id, data from tail where shard_key = ? and journal is not null and id >= ? order by id limit 1
