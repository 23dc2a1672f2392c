-- Deleting a member has revoked all that the member had then, even if a restore has brought the member back since.
with members as (
    select l.account, l.created, l.at, l.pending and a.shard_key is not null as is_new
    from removal_log l
    left join account a on a.shard_key = l.account and a.created = l.created
    where l.kind = 'member'
), revoked as (
    select account from members where is_new
), entries as (
    delete from removal_log l using members m
    where (l.account, l.created) = (m.account, m.created) and l.at < m.at and not is_deletion(l.kind)
), sessions as (
    delete from session where shard_key in (table revoked)
), codes as (
    delete from sign_in_code where shard_key in (table revoked)
), keys as (
    delete from api_key where shard_key in (table revoked)
), links as (
    delete from share_link where shard_key in (table revoked)
), passwords as (
    delete from account_password where shard_key in (table revoked)
), factors as (
    delete from second_factor where shard_key in (table revoked)
), identities as (
    delete from oidc_identity where shard_key in (table revoked)
), webhooks as (
    delete from webhook where shard_key in (table revoked)
), immich as (
    delete from immich_server where shard_key in (table revoked)
), devices as (
    update live_device set removed = true, key_hash = null, key_expires = null, settings = settings || '{"secret": ""}'
    where shard_key in (table revoked)
), connections as (
    update connection set mode = 'REMOVED', secret = null, user_name = '', certificate = '', folders = '{}', due = now()
    where shard_key in (table revoked) and secret is not null
)
update account set token_hash = null where shard_key in (table revoked)
