delete from idempotency_key where used < now() - interval '1 day'
