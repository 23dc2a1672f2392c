delete from privacy_zone where shard_key = $1 and id = $2
