insert into embedding_state (shard_key, enabled) values ($1, $2)
on conflict (shard_key) do update set enabled = excluded.enabled
