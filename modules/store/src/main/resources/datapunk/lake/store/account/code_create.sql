with old as (delete from sign_in_code where shard_key = $2 and expires < now())
insert into sign_in_code (code_hash, shard_key, expires) values ($1, $2, now() + $3 * interval '1 second')
