insert into family_member (shard_key, device) values ($1, $2)
on conflict (shard_key) do update set device = excluded.device
