-- Another host may have the key, so each process decides for itself whether the secret is needed.
select shard_key, id, kind, name, address, user_name, allow_unencrypted, certificate, folders, since, revision, epoch,
       coalesce(encode(secret, 'base64'), '') as secret, synced, problem, counts, expected_end,
       oauth_client, oauth_tenant,
       case when mode <> 'ACTIVE' then mode
            when k.missing then 'FAILED'
            when due <= now() then 'SYNCING'
            when problem_code is not null then 'FAILED'
            when expected_end is not null then 'WAITING'
            else 'SYNCED' end as state,
       case when not k.missing then progress end as progress,
       case when not k.missing then due end as due,
       case when k.missing then 'secret-needed' else problem_code end as problem_code,
       (select count(*) from import i
        where i.shard_key = c.shard_key and i.connection = c.id and i.status not in ('undone', 'replaced')) as imports
from connection c, lateral (select secret is not null and key_id <> ? as missing) k
where shard_key = ?
order by created, id
