insert into selection (shard_key, id, zone, preview, links, members, total, name, spared, spared_kinds)
values (?, ?, ?, ?::jsonb, ?, ?, 0, ?, ?, ?)
