insert into selection (shard_key, id, zone, preview, total) values (?, ?, ?, ?::jsonb, ?)
