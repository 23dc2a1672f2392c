insert into selection (shard_key, id, zone, preview, links, total) values (?, ?, ?, ?::jsonb, ?, ?)
