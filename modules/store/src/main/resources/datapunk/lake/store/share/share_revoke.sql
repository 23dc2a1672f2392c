delete from share_link where shard_key = $1 and id = $2 returning *
