with old as (delete from sign_in_code where shard_key = $2 and expires < now())
insert into sign_in_code (code_hash, shard_key, expires, session)
select $1, shard_key, now() + $3 * interval '1 second', id from session where shard_key = $2 and secret_hash = $4
returning session
