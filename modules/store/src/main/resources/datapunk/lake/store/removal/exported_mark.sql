insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, removed,
                          conversation, options, formats, content, carried, spared, context, attachments, version,
                          family, checksums, copies, attached, names)
select ?, ?, ?, mail_time(?::bigint), ?, ?, ?, ?, ?::timestamptz,
       s.conversation is true, case when s.options is null then '' else mark_options(s.options) end,
       coalesce(s.formats, '{}'), s.content, s.carried is true, coalesce(s.spared, '{}'), s.context, s.attachments is true,
       s.version, s.family, coalesce(s.checksums, '{}'), s.copies is true, s.attached is true,
       coalesce(s.names, '{}')
from jsonb_to_record(?::jsonb)
     s(conversation boolean, options jsonb, formats text[], content uuid, carried boolean, spared uuid[], context jsonb,
       attachments boolean, version jsonb, family uuid, checksums uuid[], copies boolean, attached boolean,
       names uuid[])
on conflict do nothing
