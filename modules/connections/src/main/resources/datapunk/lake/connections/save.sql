insert into connection as c (shard_key, id, kind, name, address, user_name, allow_unencrypted, certificate, folders, since,
                             oauth_client, oauth_tenant, secret, key_id)
values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?::date, ?, ?, decode(?, 'base64'), ?)
on conflict (shard_key, id) do update
set name = excluded.name, address = excluded.address, user_name = excluded.user_name,
    allow_unencrypted = excluded.allow_unencrypted, certificate = excluded.certificate, folders = excluded.folders,
    since = excluded.since, oauth_client = excluded.oauth_client, oauth_tenant = excluded.oauth_tenant,
    secret = excluded.secret, key_id = excluded.key_id, revision = c.revision + 1,
    -- Cursors say nothing about another mailbox, or about the days before the old start date.
    epoch = c.epoch + ((c.address, c.user_name) <> (excluded.address, excluded.user_name)
                       or coalesce(excluded.since, '-infinity') < coalesce(c.since, '-infinity'))::int,
    due = case when c.mode = 'ACTIVE' then now() end, progress = null, failures = 0, problem_code = null, problem = null,
    counts = '[]', expected_end = null
where c.secret is not null
