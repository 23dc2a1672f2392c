-- Gives a finished re-read the lines of the earlier import that have no file any more, because all of it was deleted or
-- has become a content of its own.
insert into import_file (shard_key, import_id, ordinal, content, reading_id, path, format, status, bytes, checkpoint,
                         duplicate, rejected, deleted, left_out, partial, message, elements, observations)
select e.shard_key, i.id, last.ordinal + row_number() over (order by e.ordinal), e.content, e.reading_id, e.path, e.format,
       'done', e.bytes, e.checkpoint, greatest(r.records - r.rejected - r.deleted - r.left_out, 0),
       r.rejected + r.deleted + r.left_out, r.deleted, r.left_out, e.partial, e.message, e.elements, e.observations
from import i
cross join lateral (select coalesce(max(ordinal), -1) as ordinal from import_file where shard_key = i.shard_key and import_id = i.id) last
join import_file e on e.shard_key = i.shard_key and e.import_id = i.replaces
join reading r on r.shard_key = e.shard_key and r.id = e.reading_id and r.is_final
where i.shard_key = ? and i.id = ? and i.status = 'done'
  and not exists (select from import_file n where n.shard_key = i.shard_key and n.import_id = i.id and n.content = e.content)
