-- The invitation of a disabled account is not used up.
with blocked as (
         select from account
         where disabled
           and (token_hash = $1 or shard_key = (select shard_key from sign_in_code where code_hash = $1 and expires > now()))),
     code as (
         delete from sign_in_code where code_hash = $1 and not exists (select from blocked)
         returning shard_key, session, invitation, expires > now() as valid),
     handed_over as (
         update session s set secret_hash = $2, used = now()
         from code where valid and s.shard_key = code.shard_key and s.id = code.session
         returning s.id),
     opened as (
         insert into session (shard_key, secret_hash, browser)
         select shard_key, $2, $3 from account where token_hash = $1 and not disabled
         union all
         select shard_key, $2, $3 from code where valid and session is null
         returning shard_key),
     old as (delete from session where shard_key in (table opened) and used < now() - interval '90 days'),
     issued as (
         update account set token_hash = $4
         where token_hash is null and shard_key = (select shard_key from code where valid and session is null)
         returning shard_key)
select exists (select from opened) or exists (select from handed_over) as opened,
       exists (select from issued) as token_issued,
       (select shard_key from opened) as shard_key,
       (select invitation from code) as invitation,
       exists (select from blocked) as disabled
