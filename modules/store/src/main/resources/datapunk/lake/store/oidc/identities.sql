select id, issuer, subject, label, linked, last_used from oidc_identity where shard_key = $1 order by linked, id
