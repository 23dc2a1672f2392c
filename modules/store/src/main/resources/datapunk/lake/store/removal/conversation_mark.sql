-- Marks a conversation in one stream. Its title is not kept.
insert into removed_item (shard_key, id, stream, t, any_time, entry, kind, deleted, conversation, options, formats, content, context)
select a.shard, a.id, ?::int, '-infinity', true, ?, ?, false, true,
       coalesce(g.options, ''), coalesce(g.formats, '{}'), g.content,
       chat_context(a.shard, a.id, 'infinity') || '{"title": ""}'
from (values (?::int, ?::uuid, ?::uuid[])) a(shard, id, readings)
left join lateral (
    select mark_options(options) as options, array[format] as formats, content from reading
    where shard_key = a.shard and id = any (a.readings) and options <> '{}'
    limit 1
) g on true
on conflict (shard_key, id, stream, t, options) do update set entry = excluded.entry, removed = excluded.removed
