with ended as (delete from session where shard_key = $1),
     spent as (delete from sign_in_code where shard_key = $1),
     cleared as (delete from account_password where shard_key = $1),
     unprotected as (delete from second_factor where shard_key = $1),
     unlinked as (delete from oidc_identity where shard_key = $1),
     unshared as (delete from share_link where shard_key = $1),
     revoked as (delete from api_key where shard_key = $1)
update account set token_hash = $2 where shard_key = $1 and deleted is null
returning shard_key, name
