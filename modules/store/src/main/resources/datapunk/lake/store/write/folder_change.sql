update watched_folder set without = ?, keep = ?::boolean where shard_key = ? and place = ? and path = ?
