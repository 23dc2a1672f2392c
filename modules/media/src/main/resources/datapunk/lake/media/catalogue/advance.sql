insert into media_state (shard_key, gen) values ($1, $2) on conflict (shard_key) do update set gen = excluded.gen
