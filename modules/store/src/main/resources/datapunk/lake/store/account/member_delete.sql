with marked as (
         update account set deleted = now(), disabled = true, token_hash = null
         where shard_key = $1 and shard_key <> 1 and deleted is null
         returning shard_key),
     ended as (delete from session where shard_key in (table marked)),
     spent as (delete from sign_in_code where shard_key in (table marked)),
     cleared as (delete from account_password where shard_key in (table marked)),
     unshared as (delete from share_link where shard_key in (table marked)),
     unlinked as (delete from oidc_identity where shard_key in (table marked))
delete from api_key where shard_key in (table marked)
