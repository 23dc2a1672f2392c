select count(name) filter (where shard_key <> 1 and (fence is null or fence in ('leaving', 'unconfirmed')))::int as members,
       coalesce(max(shard_key), 1) as last_account, pg_database_size(current_database()) as bytes
from account
