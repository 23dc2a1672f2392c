-- extraction: OUTDATED if an earlier version has extracted the text, POSTPONED if the file could not be read since, or
-- else CURRENT. requested: the user wants all pages recognised, also while text recognition is off.
alter table document_text
    add column extraction text    not null default 'OUTDATED',
    add column requested  boolean not null default false;

-- Whether a text is to be extracted again. It stays searchable until then.
create function document_outdated(extraction text, type text, state text) returns boolean language sql immutable as $$
    select $1 = 'OUTDATED' and $2 <> 'SCREENSHOT' and $3 not in ('PENDING', 'SECRET', 'ENCRYPTED')
$$;

create index document_text_outdated on document_text (shard_key, t, item) where document_outdated(extraction, type, state);
create index document_text_requested on document_text (shard_key) where requested;

-- A file that is named like a text is kept and served too, whatever it contains.
create or replace function document_file_type(name text, attributes jsonb) returns text language sql immutable as $$
    select case when $2 ? 'secret' then null
                when $2 ->> 'type' ~ '^application/(pdf|rtf|x-ole-storage|epub\+zip)$'
                     or $2 ->> 'type' ~ '^application/vnd\.(openxmlformats-|oasis\.opendocument\.)[a-z.-]+$'
                    then $2 ->> 'type'
                when $1 ~* '\.pdf$' then 'application/pdf'
                when $2 ->> 'type' in ('text/plain', 'text/csv') then $2 ->> 'type'
                when $1 ~* '\.rtf$' then 'application/rtf'
                when $1 ~* '\.(epub|o[dt][tspg]|(do[ct]|xl[st]|pp[ts]|pot)[xm]?|txt|md|[ct]sv)$' then 'application/octet-stream' end
$$;

-- The imports with documents are scanned again in those accounts that have such a file.
with accounts as materialized (
    select distinct d.shard_key from document_text d join account a using (shard_key)
    where a.fence is null and d.state = 'UNAVAILABLE' and d.number = 0 and d.type in ('TEXT', 'SPREADSHEET')
      and not exists (select from media_file f where f.shard_key = d.shard_key and f.item = d.item)
), readings as materialized (
    select shard_key, document_readings(shard_key, array_agg(id)) as reading_id
    from import join accounts using (shard_key) where status in ('done', 'failed', 'cancelled') group by shard_key
), due as (
    select distinct shard_key, import_id from readings join import_file using (shard_key, reading_id)
), sources as (
    update media_source set scanned_by = null where (shard_key, scanned_by) in (select * from due)
)
delete from media_scan where (shard_key, import_id) in (select * from due);
