-- Notes the attachments of the items that a reading has skipped, if their deletion included attachments.
update reading g
set deleted_attachments = g.deleted_attachments || (
    select coalesce(jsonb_object_agg(m.name, r.entry), '{}')
    from unnest(a.ids, a.parents, a.times, a.names) m(id, parent, t, name)
    join removed_item r on r.shard_key = a.shard and r.id in (m.id, m.parent) and r.attachments
         and (r.any_time or r.t = mail_time(m.t)))
from (values (?::int, ?::uuid[], ?::uuid[], ?::bigint[], ?::uuid[], ?::uuid)) a(shard, ids, parents, times, names, reading)
where g.shard_key = a.shard and g.id = a.reading
