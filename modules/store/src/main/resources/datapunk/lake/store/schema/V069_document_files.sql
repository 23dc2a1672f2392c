-- The type under which the file of a document is kept and served. It is null for secrets and for the leftovers of an
-- export, which go with their upload. A damaged document is known only by its name.
create function document_file_type(name text, attributes jsonb) returns text language sql immutable as $$
    select case when $2 ? 'secret' then null
                when $2 ->> 'type' ~ '^application/(pdf|rtf|x-ole-storage|epub\+zip)$'
                     or $2 ->> 'type' ~ '^application/vnd\.(openxmlformats-|oasis\.opendocument\.)[a-z.-]+$'
                    then $2 ->> 'type'
                when $1 ~* '\.pdf$' then 'application/pdf'
                when $2 ->> 'type' in ('text/plain', 'text/csv') then $2 ->> 'type'
                when $1 ~* '\.rtf$' then 'application/rtf'
                when $1 ~* '\.(epub|o[dt][tspg]|(do[ct]|xl[st]|pp[ts]|pot)[xm]?)$' then 'application/octet-stream' end
$$;

-- The parse results of some imports that have such documents.
create function document_readings(shard int, imports uuid[]) returns setof uuid language sql stable as $$
    select distinct i.reading
    from supported_items(array(
        select u.support
        from (select distinct reading_id from import_file
              where shard_key = $1 and import_id = any ($2) and format in ('document', 'lake-export')) f
        cross join lateral (select u as support, stream from support u
                            where shard_key = $1 and reading_id = f.reading_id offset 0) u
        join stream s on s.shard_key = $1 and s.id = u.stream and s.feed = 'document')) i
    where document_file_type(i.attributes ->> 'path', i.attributes) is not null
$$;

-- Of the existing imports, only those with such documents are scanned again.
insert into media_scan (shard_key, import_id, complete)
select i.shard_key, i.id, true
from import i
where i.status in ('done', 'failed', 'cancelled') and not media_unscanned(i.shard_key, i.id)
  and exists (select from import_file f where f.shard_key = i.shard_key and f.import_id = i.id and f.format = 'document')
on conflict do nothing;

with readings as materialized (
    select shard_key, document_readings(shard_key, array_agg(id)) as reading_id
    from import where status in ('done', 'failed', 'cancelled') group by shard_key
), due as (
    select distinct shard_key, import_id from readings join import_file using (shard_key, reading_id)
), sources as (
    update media_source set scanned_by = null where (shard_key, scanned_by) in (select * from due)
)
delete from media_scan where (shard_key, import_id) in (select * from due);

create or replace function media_unscanned(shard int, import_id uuid) returns boolean language sql stable cost 1000 as $$
    select not exists (select from media_scan s where s.shard_key = $1 and s.import_id = $2)
       and exists (select from import_file f
                   where f.shard_key = $1 and f.import_id = $2
                     and f.format in ('photo', 'video', 'sound', 'mbox', 'eml', 'lake-originals', 'document'))
$$;
