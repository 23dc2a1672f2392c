insert into second_factor as f (shard_key, id, sealed_secret) values (?, ?, ?)
on conflict (shard_key) do update set id = excluded.id, sealed_secret = excluded.sealed_secret where f.enabled is null
