-- Finds the first message of each document from a chat that has none. Each conversation is read once.
with sources as materialized (
    select d.item, c.name, unnest(c.conversations) as parent
    from document_text d cross join lateral (select * from chat_file_source where shard_key = $1 and id = d.item offset 0) c
    where d.shard_key = $1 and d.number = 0 and d.type <> 'SCREENSHOT'
      and not exists (select from item_stored($1, d.message_stream, d.message_t, d.message))
), mentions as materialized (
    select m.*, attachment_key(a ->> 'folder', a ->> 'name') as name
    from (select distinct parent from sources) p
    join stream s on s.shard_key = $1 and s.kind = 'chat'
    cross join lateral (
        select parent, stream, t, id, attributes -> 'attachments' as files from item
        where shard_key::bigint = $1 and stream = s.id::int and parent = p.parent and attributes ? 'attachments' offset 0) m
    cross join jsonb_path_query(m.files, '$[*]') a
)
update document_text d set message = m.id, message_stream = m.stream, message_t = m.t
from (select distinct on (item) * from sources join mentions using (name, parent) order by item, t) m
where (d.item, d.t, d.number, d.shard_key) = (m.item, '-infinity', 0, $1)
