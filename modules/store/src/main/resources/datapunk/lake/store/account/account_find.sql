-- A member who signs in through OpenID Connect and has no password leaves the second factor to the provider.
select shard_key, name, disabled, false as unnoted, false as lacks_second_factor from account where token_hash = $1
union all
select a.shard_key, a.name, a.disabled, s.used < now() - interval '1 hour',
       a.shard_key <> 1 and exists (select from lake where second_factor_required)
           and not exists (select from second_factor f where f.shard_key = a.shard_key and f.enabled is not null)
           and (s.oidc_identity is null or exists (select from account_password p where p.shard_key = a.shard_key))
from session s join account a using (shard_key)
where s.secret_hash = $1 and s.used > now() - interval '90 days'
