-- Sessions, invitations, API keys and share links are already gone: see restored.sql.
with asked (shard_key, name) as (
    values (?::int, ?::text)
), webhooks as (
    delete from webhook where shard_key = (select shard_key from asked)
), passwords as (
    delete from account_password where shard_key = (select shard_key from asked)
), identities as (
    delete from oidc_identity where shard_key = (select shard_key from asked)
), devices as (
    update live_device set removed = true, key_hash = null, key_expires = null, settings = settings || '{"secret": ""}'
    where shard_key = (select shard_key from asked)
)
update account a set token_hash = null, name = asked.name from asked where a.shard_key = asked.shard_key
