-- The lock makes a sign-in wait for an unlinking or a reset that is under way.
with found as (
         select i.shard_key, i.id, a.disabled
         from oidc_identity i join account a using (shard_key)
         where i.lookup_hash = $1
         for no key update of i),
     used as (
         update oidc_identity i set last_used = now(), label = coalesce(nullif($4, ''), i.label)
         from found f where i.shard_key = f.shard_key and i.id = f.id and not f.disabled),
     opened as (
         insert into session (shard_key, secret_hash, browser, oidc_identity)
         select shard_key, $2, $3, id from found where not disabled
         returning shard_key),
     old as (delete from session where shard_key in (table opened) and used < now() - interval '90 days')
select shard_key, disabled from found
