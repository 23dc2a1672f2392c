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
        where i.shard_key = c.shard_key and i.connection = c.id and i.status not in ('undone', 'replaced')) as imports,
       a.items as set_aside, a.names as set_aside_names, a.import_id as set_aside_import
from connection c, lateral (select secret is not null and key_id <> ? as missing) k, lateral (
    select count(*) as items, (array_agg(coalesce(nullif(q.fragment, ''), l.path) order by i.started desc, q.ordinal))[:3] as names,
           (array_agg(i.id order by i.started desc))[1] as import_id
    from import i
    join import_file l on l.shard_key = i.shard_key and l.import_id = i.id and l.partial
    join quarantine q on q.shard_key = l.shard_key and q.reading_id = l.reading_id and q.reason = 'set-aside'
    where i.shard_key = c.shard_key and i.connection = c.id and i.status = 'done') a
where shard_key = ?
order by created, id
