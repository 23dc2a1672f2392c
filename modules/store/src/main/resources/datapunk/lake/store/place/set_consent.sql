insert into tile_consent (shard_key, host) values (?, ?)
on conflict (shard_key) do update set host = excluded.host
