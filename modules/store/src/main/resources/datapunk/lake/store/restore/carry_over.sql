-- Gives the accounts their latest ways to sign in.
with applied as (
    update removal_log set pending = false where pending and not is_deletion(kind) returning *
), due as (
    select l.account, l.kind, l.value
    from applied l
    join account a on a.shard_key = l.account and a.created = l.created
    where l.value is not null and a.deleted is null and a.fence is distinct from 'gone'
), passwords as (
    insert into account_password (shard_key, hash, lookup_hash, changed)
    select account, hash, lookup_hash, changed
    from due, jsonb_populate_record(null::account_password, value) where kind = 'password'
    on conflict do nothing
), factors as (
    insert into second_factor (shard_key, id, sealed_secret, enabled, last_step, recovery_hashes)
    select account, id, sealed_secret, enabled, last_step, recovery_hashes
    from due, jsonb_populate_record(null::second_factor, value) where kind = 'second-factor'
    on conflict do nothing
)
insert into oidc_identity (shard_key, id, lookup_hash, issuer, subject, label, linked)
select account, id, lookup_hash, issuer, subject, label, linked
from due, jsonb_populate_record(null::oidc_identity, value) where kind = 'identity'
on conflict do nothing
