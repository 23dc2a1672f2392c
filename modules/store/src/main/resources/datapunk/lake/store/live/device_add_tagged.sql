insert into live_device (shard_key, id, name, own, forwards, friends, settings, gateway, tag)
values ($1, $2, $3, $4, $5, $6, $7, nullif($8, ''), $9)
on conflict do nothing
returning *
