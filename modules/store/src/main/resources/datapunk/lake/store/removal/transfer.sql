-- Adds a mark to an entry. Whatever else the lake shows with that ID and time is another item, and stays.
with asked as (
    select ?::int as shard, ?::text as entry, ?::uuid as id, ?::int as stream, mail_time(?::bigint) as t, ?::text as kind,
           ?::boolean as conversation, ?::uuid[] as payloads, mark_options(?::jsonb) as options, ?::text as format,
           ?::uuid as content
)
insert into removed_item as m (shard_key, id, stream, t, any_time, entry, kind, deleted, removed, uploads, readings,
                               conversation, options, formats, content, attachments, carried, spared)
select a.shard, a.id, a.stream, a.t, a.conversation, a.entry, a.kind, r.deleted, r.removed, r.uploads, r.readings,
       a.conversation, a.options, array[a.format], a.content, r.attachments, true,
       array(select i.payload from item i
             where i.shard_key = a.shard and i.stream = a.stream and i.t = a.t and i.id = a.id and i.payload <> all (a.payloads))
from asked a
join removed_item r on r.shard_key = a.shard and r.entry = a.entry
limit 1
on conflict (shard_key, id, stream, t, options) do update
set spared = array(select unnest(m.spared) except select unnest(payloads) from asked)
