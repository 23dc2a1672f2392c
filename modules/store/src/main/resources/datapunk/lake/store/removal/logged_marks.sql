-- Sets the marks that the removal log has for some pending entries of a kind, and returns their stored items, as in parts.sql.
-- The log has no names of chats, so a message gives its mark that name again.
with marks as (
    insert into removed_item (shard_key, entry, deleted, id, stream, t, any_time, kind, removed, conversation, options, formats,
                              content, carried, spared, context, attachments, version, family, checksums, copies, attached, names)
    select distinct on (m.id, m.stream, m.t, m.options)
           l.account, l.subject, l.kind = 'item', m.id, m.stream, m.t, m.any_time, m.kind, m.removed, m.conversation, m.options, m.formats,
           m.content, m.carried, m.spared,
           m.context || coalesce((
               select jsonb_build_object('title', i.title) from stored_item i
               where m.context is not null and m.context -> 'emptied' is null and i.title is not null
                 and (i.shard_key, i.stream, i.t, i.id) = (l.account, m.stream, m.t, m.id)
               limit 1), '{}'),
           m.attachments, m.version, m.family, m.checksums, m.copies, m.attached is true, coalesce(m.names, '{}')
    from removal_log l, jsonb_populate_recordset(null::removed_item, l.value) m
    where l.account = ? and l.kind = ? and l.subject = any (?) and l.pending and jsonb_typeof(l.value) = 'array'
    on conflict (shard_key, id, stream, t, options) do update set entry = excluded.entry, deleted = true where excluded.deleted
    returning shard_key, id, stream, t, any_time, spared, conversation
), found as (
    select i.* from marks m
    cross join lateral (
        select shard_key, stream, t, id, t_start, t_end from stored_item i
        where (i.shard_key, i.stream, i.t, i.id) = (m.shard_key, m.stream, m.t, m.id) and i.payload <> all (m.spared)
        offset 0) i
    where not m.any_time and not m.conversation
    union
    select i.shard_key, i.stream, i.t, i.id, i.t_start, i.t_end
    from marks m join stored_item i using (shard_key, stream, id)
    where m.any_time and not m.conversation and i.payload <> all (m.spared)
      and i.shard_key = (select min(shard_key) from marks)
      and i.stream = any (array(select distinct stream from marks where any_time and not conversation))
)
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t))
from found i join stream s on (s.shard_key, s.id) = (i.shard_key, i.stream)
