with ended as (delete from session where shard_key = $1 and secret_hash <> $2 and oidc_identity = $3)
delete from oidc_identity where shard_key = $1 and id = $3
returning id, issuer, subject, label, linked, last_used
