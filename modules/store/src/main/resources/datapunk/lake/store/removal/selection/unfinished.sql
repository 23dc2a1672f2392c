-- The running actions that have made no progress for some seconds, without those of accounts that are moving.
select s.shard_key, s.id
from selection s join account a using (shard_key)
where s.status = 'running' and a.fence is null and s.updated <= now() - make_interval(secs => ?)
