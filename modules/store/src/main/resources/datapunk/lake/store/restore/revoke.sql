-- Ends the credentials that have a pending entry. Passwords, second factors and identities return in carry_over.sql.
with due as (
    select l.account, l.kind, l.subject, l.value
    from removal_log l
    join account a on a.shard_key = l.account and a.created = l.created
    where l.pending and not is_deletion(l.kind)
), renewed as ( -- A restore has emptied these tables, but a switch back has not.
    select shard_key from account join due on (account, kind) = (shard_key, 'account')
    where token_hash is distinct from value ->> 'token_hash'
), sessions as (
    delete from session
    where shard_key in (table renewed union select account from due where kind in ('password', 'identity'))
), codes as (
    delete from sign_in_code where shard_key in (table renewed)
), keys as (
    delete from api_key where shard_key in (table renewed)
), links as (
    delete from share_link where shard_key in (table renewed)
), passwords as (
    delete from account_password using due where (account, kind) = (shard_key, 'password')
), factors as (
    delete from second_factor using due where (account, kind) = (shard_key, 'second-factor')
), identities as (
    delete from oidc_identity using due d where (account, kind, d.subject) = (shard_key, 'identity', md5(id::text))
), webhooks as (
    delete from webhook using due where (account, kind, subject) = (shard_key, 'webhook', md5(id::text))
), immich as (
    delete from immich_server using due where (account, kind) = (shard_key, 'immich')
), models as (
    delete from llm_model using due where (account, kind) = (shard_key, 'language-model')
), devices as (
    update live_device
    set key_hash = value ->> 'key_hash', key_expires = (value ->> 'key_expires')::bigint,
        removed = value -> 'removed' is distinct from 'false',
        settings = case when value -> 'removed' = 'false' then settings else settings || '{"secret": ""}' end
    from due where (account, kind, subject) = (shard_key, 'device-key', md5(id))
), removed_connections as (
    update connection c set mode = 'REMOVED', secret = null, user_name = '', certificate = '', folders = '{}', due = now()
    from due d
    where (account, d.kind, subject) = (shard_key, 'connection', md5(id::text)) and value is null and secret is not null
), changed_connections as (
    update connection c
    set secret = case when value ->> 'login' = connection_login(c) then (value ->> 'secret')::bytea else '' end,
        key_id = case when value ->> 'login' = connection_login(c) then value ->> 'key_id' else '' end,
        problem_code = case when value ->> 'login' <> connection_login(c) then 'secret-needed' end, problem = null
    from due d
    where (account, d.kind, subject) = (shard_key, 'connection', md5(id::text)) and value is not null and secret is not null
), policy as (
    update lake set second_factor_required = (value -> 'second_factor_required')::boolean from due where kind = 'policy'
)
update account set token_hash = value ->> 'token_hash', disabled = (value -> 'disabled')::boolean
from due where (account, kind) = (shard_key, 'account') and deleted is null
