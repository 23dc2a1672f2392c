select shard_key, name, disabled, false as unnoted from account where token_hash = $1
union all
select a.shard_key, a.name, a.disabled, s.used < now() - interval '1 hour'
from session s join account a using (shard_key)
where s.secret_hash = $1 and s.used > now() - interval '90 days'
