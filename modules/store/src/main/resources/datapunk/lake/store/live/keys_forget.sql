delete from idempotency_key
where used < now() - interval '1 day' and shard_key not in (select shard_key from account where fence is not null)
