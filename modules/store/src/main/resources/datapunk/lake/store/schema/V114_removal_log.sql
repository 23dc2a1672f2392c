-- The latest change to each credential, and each deletion and hidden entry. Copies are kept outside the database, and a restore applies
-- their newer entries; see RemovalLog. It has no shard_key, because it outlasts a deleted member and stays on its shard.
-- created: that of the account, whose number can be given again after a restore.
-- subject: which credential or data, as a hash where the ID is a name.
-- value: null if the credential is revoked, or the deletion was taken back.
-- pending: a restore has brought the entry, and it is not applied yet.
create table removal_log (
    account int         not null,
    created timestamptz not null,
    kind    text        not null,
    subject text        not null,
    at      timestamptz not null default now(),
    value   jsonb,
    pending boolean     not null default false,
    primary key (account, created, kind, subject)
);

create function is_deletion(kind text) returns boolean language sql immutable as $$
    select $1 in ('item', 'hidden', 'period', 'edit', 'import', 'kinds', 'chat-files', 'journal', 'device', 'immich-data', 'member')
$$;

-- Restores, moves and migrations turn the fence off, and are not logged. Nor is the repetition of a pending deletion.
create function log_removals(shard int, kind text, subjects text[], value jsonb) returns void
language plpgsql set search_path from current as $$
begin
    insert into removal_log as l (account, created, kind, subject, at, value)
    select shard_key, a.created, $2, s.subject, clock_timestamp(), $4 from account a, unnest($3) s(subject)
    where shard_key = $1 and (deleted is null or $2 = 'member')
      and current_setting('lake.fence', true) is distinct from 'off'
    on conflict on constraint removal_log_pkey do update
    set value = excluded.value, at = greatest(excluded.at, l.at + interval '1 microsecond')
    where excluded.value is null or l.value is null or not (l.pending or l.kind = 'item');
    if found then
        perform pg_notify('lake_removal_log', '');
    end if;
end
$$;

create function log_removal(shard int, kind text, subject text, value jsonb) returns void
language sql set search_path from current as $$
    select log_removals($1, $2, array[$3], $4)
$$;

create function pick_fields(fields jsonb, names text[]) returns jsonb language sql immutable as $$
    select jsonb_object_agg(key, value) from jsonb_each($1) where key = any ($2)
$$;

-- The arguments are the kind, the column with the ID, and the columns that a restore takes over. Without any, a change
-- revokes the row.
create function log_credential() returns trigger language plpgsql set search_path from current as $$
declare
    fields constant jsonb := case tg_op when 'DELETE' then to_jsonb(old) else to_jsonb(new) end;
begin
    perform log_removal(coalesce((fields ->> 'shard_key')::int, 1), tg_argv[0], coalesce(md5(fields ->> tg_argv[1]), ''),
                        case when tg_op <> 'DELETE' then pick_fields(fields, tg_argv[2:]) end);
    return null;
end
$$;

create trigger log_change after update on account for each row
when ((old.token_hash, old.disabled) is distinct from (new.token_hash, new.disabled))
execute function log_credential('account', '', 'token_hash', 'disabled');

create trigger log_change after insert or update or delete on account_password for each row
execute function log_credential('password', '', 'hash', 'lookup_hash', 'changed');

create trigger log_change after insert or update of id, enabled, recovery_hashes or delete on second_factor for each row
execute function log_credential('second-factor', '', 'id', 'sealed_secret', 'enabled', 'last_step', 'recovery_hashes');

create trigger log_change after update of second_factor_required on lake for each row
execute function log_credential('policy', '', 'second_factor_required');

create trigger log_change after insert or delete on oidc_identity for each row
execute function log_credential('identity', 'id', 'id', 'lookup_hash', 'issuer', 'subject', 'label', 'linked');

create trigger log_change after update of key_hash, key_expires, removed or delete on live_device for each row
execute function log_credential('device-key', 'id', 'key_hash', 'key_expires', 'removed');

create trigger log_change after delete on webhook for each row execute function log_credential('webhook', 'id');

create trigger log_change after update of api_key or delete on immich_server for each row
execute function log_credential('immich', '');

create trigger log_change after update of sealed_key or delete on llm_model for each row
execute function log_credential('language-model', '');

-- A new secret is taken over only for the same login. A token that the server has renewed keeps the revision.
create function connection_login(c connection) returns text language sql immutable as $$
    select md5(($1.address, $1.user_name, $1.allow_unencrypted, $1.certificate, $1.oauth_client, $1.oauth_tenant)::text)
$$;

create function log_connection() returns trigger language plpgsql set search_path from current as $$
begin
    perform log_removal(new.shard_key, 'connection', md5(new.id::text), case when new.secret is not null then
        jsonb_build_object('login', connection_login(new), 'secret', new.secret, 'key_id', new.key_id) end);
    return null;
end
$$;

create trigger log_change after update of secret on connection for each row when (old.revision <> new.revision)
execute function log_connection();

-- The arguments are the kind and the column with the ID.
create function log_deletion() returns trigger language plpgsql set search_path from current as $$
declare
    fields constant jsonb := case tg_op when 'DELETE' then to_jsonb(old) else to_jsonb(new) end;
begin
    perform log_removal((fields ->> 'shard_key')::int, tg_argv[0], coalesce(md5(fields ->> tg_argv[1]), ''), '{}');
    return null;
end
$$;

create trigger log_deletion after update of status on import for each row
when (new.status = 'undone' and old.status <> 'undone') execute function log_deletion('import', 'id');

create trigger log_chat_files after update of without_attachments on import for each row
when (new.without_attachments and not old.without_attachments) execute function log_deletion('chat-files', 'id');

create trigger log_deletion after delete on journal for each row execute function log_deletion('journal', 'id');

create trigger log_deletion after delete on live_device for each row execute function log_deletion('device', 'id');

-- A new device with the ID of a forgotten one must not be forgotten. The entries of the old one's days remain.
create trigger log_return after insert on live_device for each row execute function log_credential('device', 'id');

create trigger log_deletion after insert or update of removing on immich_server for each row when (new.removing)
execute function log_deletion('immich-data', '');

-- These edits have the user's own words, or the names and addresses of people.
create trigger log_deletion after delete on correction for each row
when (old.value ->> 'kind' in ('link-person', 'unlink-person')
      or old.value ->> 'kind' = 'set-note' and old.value ->> 'text' <> '')
execute function log_deletion('edit', 'id');

create function period_subject(value jsonb) returns text language sql immutable as $$
    select ($1 ->> 'start') || '/' || ($1 ->> 'end')
$$;

create function log_period() returns trigger language plpgsql set search_path from current as $$
begin
    perform log_removal(coalesce(new.shard_key, old.shard_key), 'period', period_subject(coalesce(new.value, old.value)), new.value);
    return null;
end
$$;

create trigger log_period after insert or update of value on correction for each row
when (new.value ->> 'kind' = 'delete') execute function log_period();

create trigger log_period_return after delete on correction for each row
when (old.value ->> 'kind' = 'delete') execute function log_period();

-- The marks themselves are read when the log is copied, so a hidden entry that has none left is shown again.
-- These triggers run once for a statement, because one for each row takes longer than marking it.
create function log_marks() returns trigger language plpgsql set search_path from current as $$
begin
    if tg_op = 'UPDATE' then
        perform log_removals(shard_key, case when deleted then 'item' else 'hidden' end, array_agg(entry), '{}')
        from (select shard_key, deleted, entry from marks except select shard_key, deleted, entry from former) changed
        group by shard_key, deleted;
    else
        perform log_removals(shard_key, case when deleted then 'item' else 'hidden' end, array_agg(distinct entry),
                             case when tg_op = 'INSERT' or not deleted then '{}'::jsonb end)
        from marks
        group by shard_key, deleted;
    end if;
    return null;
end
$$;

create trigger log_insert after insert on removed_item referencing new table as marks execute function log_marks();

create trigger log_update after update on removed_item referencing new table as marks old table as former
execute function log_marks();

create trigger log_delete after delete on removed_item referencing old table as marks execute function log_marks();

-- Of a member who is deleted or has moved, only the deletions remain, for a restore of that member.
create function log_departure() returns trigger language plpgsql set search_path from current as $$
begin
    delete from removal_log where account = new.shard_key and not is_deletion(kind);
    update removal_log set value = coalesce((select marks from entry_marks(account, kind, subject)), value)
    where account = new.shard_key and created = new.created and kind in ('item', 'hidden') and value is not null;
    if new.deleted is not null then
        perform log_removal(new.shard_key, 'member', '', '{}');
    end if;
    perform pg_notify('lake_removal_log', '');
    return null;
end
$$;

create trigger log_departure after update on account for each row
when (old.deleted is null and new.deleted is not null or new.fence = 'gone' and old.fence is distinct from 'gone')
execute function log_departure();

-- Older backups may have what has been changed or deleted by now.
insert into removal_log (account, created, kind, subject, value)
select shard_key, a.created, kind, subject, value
from (
    select shard_key, 'account', '', pick_fields(to_jsonb(r), '{token_hash, disabled}') from account r
    union all
    select shard_key, 'member', '', '{}' from account where deleted is not null
    union all
    select shard_key, 'password', '', case when hash is not null then pick_fields(to_jsonb(r), '{hash, lookup_hash, changed}') end
    from account left join account_password r using (shard_key)
    union all
    select shard_key, 'second-factor', '', case when id is not null then
        pick_fields(to_jsonb(r), '{id, sealed_secret, enabled, last_step, recovery_hashes}') end
    from account left join second_factor r using (shard_key)
    union all
    select shard_key, 'device-key', md5(id), pick_fields(to_jsonb(r), '{key_hash, key_expires, removed}') from live_device r
    union all
    select shard_key, 'connection', md5(id::text), null from connection where secret is null
    union all
    select shard_key, 'import', md5(id::text), '{}' from import where status = 'undone'
    union all
    select shard_key, 'period', period_subject(value), value from correction where value ->> 'kind' = 'delete'
    union all
    select distinct shard_key, case when deleted then 'item' else 'hidden' end, entry, '{}'::jsonb from removed_item
) s(shard_key, kind, subject, value)
join account a using (shard_key)
where kind = 'member' or a.deleted is null and a.fence is distinct from 'gone'
on conflict do nothing;
