insert into watched_folder (shard_key, place, path, without, keep) values (?, ?, ?, ?, ?::boolean)
