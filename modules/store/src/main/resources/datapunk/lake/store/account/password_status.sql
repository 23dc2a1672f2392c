-- A session may be stolen, so it counts as confirmation only for 15 minutes, and not if it came from or before the password.
select a.shard_key, p.hash, p.lookup_hash, p.changed, coalesce(a.token_hash = $3, false) as token_matches,
       $2::text = '' or coalesce(a.token_hash = $2, false) or exists (
           select from session s
           where s.shard_key = a.shard_key and s.secret_hash = $2
             and s.created between now() - interval '15 minutes' and now()
             and (p.changed is null or (not s.by_password and s.created > p.changed))) as confirmed
from account a left join account_password p using (shard_key)
where a.shard_key = $1
