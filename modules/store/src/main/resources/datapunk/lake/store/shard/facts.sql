select count(name) filter (where shard_key <> 1)::int as members, coalesce(max(shard_key), 1) as last_account,
       pg_database_size(current_database()) as bytes
from account
