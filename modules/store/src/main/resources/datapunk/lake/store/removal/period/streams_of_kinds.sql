select id, kind, feed from stream where shard_key = ? and kind = any (?) order by id
