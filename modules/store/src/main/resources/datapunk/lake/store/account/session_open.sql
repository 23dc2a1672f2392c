-- The invitation of a disabled account is not used up.
with blocked as (
         select from account
         where disabled
           and (token_hash = $1 or shard_key = (select shard_key from sign_in_code where code_hash = $1 and expires > now()))),
     code as (
         delete from sign_in_code where code_hash = $1 and not exists (select from blocked)
         returning shard_key, expires > now() as valid),
     old as (delete from session where used < now() - interval '90 days'),
     opened as (
         insert into session (shard_key, secret_hash, browser)
         select shard_key, $2, $3 from account where token_hash = $1 and not disabled
         union all
         select shard_key, $2, $3 from code where valid
         returning shard_key),
     issued as (
         update account set token_hash = $4
         where token_hash is null and shard_key = (select shard_key from code where valid)
         returning shard_key)
select exists (select from opened) as opened, exists (select from issued) as token_issued,
       exists (select from blocked) as disabled
