select coalesce(bool_or(fence is null or fence in ('leaving', 'unconfirmed')), false) as known,
       coalesce(bool_or(fence in ('left', 'arriving')), false) as moving
from account
where shard_key = any (array(
    select shard_key from account where token_hash = $1
    union all select shard_key from session where secret_hash = $1
    union all select shard_key from sign_in_code where code_hash = $1
    union all select shard_key from account_password where lookup_hash = $1
    union all select shard_key from oidc_identity where lookup_hash = $1
    union all select shard_key from api_key where key_hash = $1
    union all select shard_key from share_link where token_hash = $1
    union all select shard_key from live_device where key_hash = $1
    union all select shard_key from account where shard_key = $2 and name is not null))
