-- Writes the lines of an archive and all of its entries, if an import has read the same bytes to their end, and neither
-- the readers nor the rules nor the masking have changed since, nor what the person wants to be left out.
with asked as (
    select ?::int as shard_key, ?::uuid as import_id, ?::int as ordinal, ?::text as path, ?::uuid as content,
           ?::int as reader, ?::int as rules, ?::text[] as without, ?::int as masking
), whole as (
    select l.shard_key, l.import_id, l.ordinal, l.path
    from asked q
    join import_file l on l.shard_key = q.shard_key and l.content = q.content and l.import_id <> q.import_id
    join import i on i.shard_key = l.shard_key and i.id = l.import_id and i.status = 'done'
    join reading r on r.shard_key = l.shard_key and r.id = l.reading_id
    where r.complete and not r.partial and r.reader_version <= q.reader and r.rules_version >= q.rules
      and l.status = 'done' and not l.partial
      and not exists (
          select from import_file o
          where o.shard_key = l.shard_key and o.import_id = l.import_id and o.path = l.path and o.ordinal <> l.ordinal)
      and not exists (
          select from import_file e
          left join reading er on er.shard_key = e.shard_key and er.id = e.reading_id
          where e.shard_key = l.shard_key and e.import_id = l.import_id
            and (e.ordinal = l.ordinal or starts_with(e.path, l.path || '!/'))
            and (e.path ~ 'deleted-file-[0-9]+$' or e.status <> 'done' or e.read_again is not null or er.complete is not true or er.partial or er.due < now()
                   or er.lacks_attachments or er.cut is not null
                   or er.records > 0 and er.masking <> q.masking
                   or er.without <> array(select k from unnest(q.without) k
                                          where selected_counts(er.observations, er.elements) -> stored_kind(k) is not null order by k)))
    order by i.finished desc
    limit 1
)
insert into import_file (shard_key, import_id, ordinal, content, reading_id, path, format, status, bytes, checkpoint,
                         duplicate, rejected, deleted, left_out, partial, message, elements, observations)
select q.shard_key, q.import_id, q.ordinal + e.ordinal - w.ordinal, e.content, e.reading_id,
       q.path || substring(e.path from length(w.path) + 1), e.format, 'done', e.bytes, e.checkpoint,
       greatest(r.records - r.rejected - r.deleted - r.left_out, 0), r.rejected + r.deleted + r.left_out, r.deleted,
       r.left_out, e.partial, e.message, e.elements, e.observations
from asked q
cross join whole w
join import_file e on e.shard_key = w.shard_key and e.import_id = w.import_id
    and (e.ordinal = w.ordinal or starts_with(e.path, w.path || '!/'))
join reading r on r.shard_key = e.shard_key and r.id = e.reading_id
