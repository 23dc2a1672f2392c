with found as (
    select shard_key, disabled from account_password p join account using (shard_key)
    where lookup_hash = $1 for share of p),
opened as (
    insert into session (shard_key, secret_hash, browser, by_password)
    select shard_key, $2, $3, true from found where not disabled
    returning shard_key),
old as (delete from session where shard_key in (table opened) and used < now() - interval '90 days')
select disabled from found
