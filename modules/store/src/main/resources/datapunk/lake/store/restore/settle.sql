-- A deletion is no longer pending if the lake has nothing that it would delete, or has no such account.
update removal_log l
set pending = false, value = case when (select marks from entry_marks(account, kind, subject)) is not null and value is not null
                                  then jsonb_strip_nulls(jsonb_build_object('originals', coalesce(value -> 0 -> 'originals', value -> 'originals')))
                                  else value end
where pending and not (
    value is not null
    and exists (select from account a
                where (a.shard_key, a.created) = (account, l.created) and deleted is null and fence is distinct from 'gone')
    and case kind
        when 'item' then jsonb_typeof(value) = 'array' and not exists (
            select from removed_item where shard_key = account and entry = subject and deleted)
        when 'hidden' then jsonb_typeof(value) = 'array' and not exists (
            select from removed_item where shard_key = account and entry = subject)
        when 'period' then not exists (
            select from correction c
            where shard_key = account and c.value ->> 'kind' = 'delete' and period_subject(c.value) = subject)
        when 'edit' then (account, subject) in (select shard_key, md5(id::text) from correction)
        when 'import' then (account, subject) in (select shard_key, md5(id::text) from import where status <> 'undone')
        when 'chat-files' then (account, subject) in (
            select shard_key, md5(id::text) from import where status <> 'undone' and not without_attachments)
        when 'kinds' then value ->> 'import' is null or (account, value ->> 'import') in (
            select shard_key, id::text from import where status <> 'undone')
        when 'journal' then (account, subject) in (select shard_key, md5(id::text) from journal)
        when 'device' then (account, subject) in (select shard_key, md5(id) from live_device)
        when 'immich-data' then exists (select from stream where shard_key = account and feed = 'immich')
        else kind = 'member'
        end)
