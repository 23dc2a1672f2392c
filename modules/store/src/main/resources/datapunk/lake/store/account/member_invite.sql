with replaced as (delete from sign_in_code where shard_key = $1)
insert into sign_in_code (code_hash, shard_key, expires, invitation)
select $2, shard_key, now() + $3 * interval '1 second', true from account where shard_key = $1 and deleted is null
