-- An account that is switching shards is included, so that its member is told to wait.
select shard_key, name, hash, lookup_hash, changed
from account_password join account using (shard_key)
where deleted is null and coalesce(fence, '') not in ('receiving', 'superseded', 'gone')
