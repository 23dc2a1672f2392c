insert into live_device (shard_key, id, name, own, forwards, friends, settings, key_hash, key_expires)
values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
on conflict (shard_key, id) do nothing
returning *
