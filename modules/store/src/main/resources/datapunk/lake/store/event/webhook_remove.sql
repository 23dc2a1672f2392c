delete from webhook where shard_key = $1 and id = $2 returning id
