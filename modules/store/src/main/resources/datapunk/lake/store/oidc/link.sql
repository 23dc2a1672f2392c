-- Returns no row without a recent session, and a row of nulls if another account has the identity.
with recent as (
         select shard_key from session
         where shard_key = $1 and secret_hash = $2 and created between now() - make_interval(mins => $3) and now()
         for key share),
     stored as (
         insert into oidc_identity as i (shard_key, lookup_hash, issuer, subject, label)
         select shard_key, $4, $5, $6, $7 from recent
         on conflict (lookup_hash) do update set label = excluded.label where i.shard_key = excluded.shard_key
         returning id, issuer, subject, label, linked, last_used)
select stored.* from recent left join stored on true
