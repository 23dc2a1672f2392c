insert into media_state (shard_key, gen, epoch) values ($1, $2, $3)
on conflict (shard_key) do update set gen = excluded.gen, epoch = excluded.epoch
