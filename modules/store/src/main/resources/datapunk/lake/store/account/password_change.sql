-- The caller is checked again, because a reset may have come while the password was being hashed.
with allowed as (
    select shard_key from account a
    where shard_key = $1 and deleted is null
      and ($2::text = '' or token_hash = $2 or exists (select from session where shard_key = $1 and secret_hash = $2))
    for share of a),
ended as (
    delete from session
    where shard_key in (table allowed) and secret_hash <> $2
      and exists (select from account_password where shard_key = $1)),
removed as (delete from account_password where shard_key in (table allowed) and $3::text is null),
stored as (
    insert into account_password (shard_key, hash, lookup_hash)
    select shard_key, $3, encode(sha256(convert_to($3, 'UTF8')), 'hex') from allowed where $3 is not null
    on conflict (shard_key) do update set hash = excluded.hash, lookup_hash = excluded.lookup_hash, changed = now())
select exists (select from account_password where shard_key = $1) as had_password from allowed
