-- The files that have come only as attachments of the deleted notes and posts of an import, as in parts.sql, with their
-- entries. A copy in another folder or another import has come from elsewhere. Evernote's have no folder to tell that by.
with readings as materialized (
    select g.shard_key, g.id, g.format, g.deleted_attachments
    from import_file l join reading g on g.shard_key = l.shard_key and g.id = l.reading_id
    where l.shard_key = ? and l.import_id = ?
), named as materialized (
    select g.shard_key, n.key::uuid, min(n.value) as entry
    from readings g, jsonb_each_text(g.deleted_attachments) n
    where exists (select from removed_item r
                  where r.entry = n.value and r.shard_key = g.shard_key and r.attachments and r.deleted and r.kind in ('note', 'post'))
    group by 1, 2
), copies as (
    select s.shard_key, i.stream, s.kind, s.feed, i.t, i.id, i.t_start, i.t_end,
           (select min(n.entry) from named n where n.key = any (k.keys)) as entry
    from stream s
    join stored_item i on i.shard_key = s.shard_key and i.stream = s.id and (s.kind <> 'message' or i.id in (select key from named))
    cross join lateral (select array(select key from file_keys(i.id, i.attributes)) as keys offset 0) k
    where s.shard_key = (select min(shard_key) from named) and (s.feed = 'media' or s.kind in ('document', 'message'))
), files as materialized (
    select shard_key, stream, kind, feed, t, id, min(coalesce(t_start, t)) as t_start, max(coalesce(t_end, t_start, t)) as t_end,
           min(entry) as entry
    from copies
    group by shard_key, stream, kind, feed, t, id
    having every(entry is not null)
)
select f.stream, f.kind, f.feed, mail_millis(f.t), f.id, mail_millis(f.t_start), mail_millis(f.t_end), f.entry
from files f
where not exists (
    select from supported_items(array(
        select u from support u
        where u.shard_key = f.shard_key and u.stream = f.stream and u.day = item_day_of(f.t)
          and u.reading_id not in (select id from readings where format = 'evernote' or f.id not in (select key from named)))) i
    where i.id = f.id)
