-- Outlook's files hold emails, and Evernote's hold attachments, so their uploads wait for a scan too.
create or replace function media_unscanned(shard int, import_id uuid) returns boolean language sql stable cost 1000 as $$
    select not exists (select from media_scan s where s.shard_key = $1 and s.import_id = $2)
       and exists (select from import_file f
                   where f.shard_key = $1 and f.import_id = $2
                     and f.format in ('photo', 'video', 'sound', 'mbox', 'eml', 'outlook-pst', 'outlook-msg', 'evernote',
                                      'lake-originals', 'document'))
$$;
