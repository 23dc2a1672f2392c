-- Notes the attachments of messages that a reading has skipped, if their deletion included attachments.
update reading g
set deleted_attachments = g.deleted_attachments || (
    select coalesce(jsonb_object_agg(attachment_key(f ->> 'folder', f ->> 'name'), r.entry), '{}')
    from unnest(a.ids, a.parents, a.times, a.attributes) m(id, parent, t, attributes)
    join removed_item r on r.shard_key = a.shard and r.id in (m.id, m.parent) and r.attachments
         and (r.conversation or r.t = mail_time(m.t))
    cross join jsonb_path_query(m.attributes::jsonb, '$.attachments[*]') f
    where f ->> 'name' is not null)
from (values (?::int, ?::uuid[], ?::uuid[], ?::bigint[], ?::text[], ?::uuid)) a(shard, ids, parents, times, attributes, reading)
where g.shard_key = a.shard and g.id = a.reading
