select * from share_link where shard_key = $1 order by created desc, id
