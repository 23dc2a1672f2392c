insert into media_state (shard_key) select shard_key from generation where shard_key = $1
on conflict (shard_key) do update set gen = media_state.gen
returning secret
