-- Lists the documents, attachments and screenshots of some days ($3) of some streams ($2).
with shown as materialized (
    select i.*, s.feed
    from unnest($2::int[], $3::int[]) d(stream, day)
    join stream s on s.shard_key = $1 and s.id = d.stream
    cross join lateral (
        select distinct on (i.t, i.id) i.stream, i.t, i.id, i.title, i.attributes, i.geom
        from current_item i
        where i.shard_key = $1 and i.stream = d.stream
          and i.t >= case when d.day = -2147483648 then '-infinity' else to_timestamp(d.day * 86400::float8) end
          and i.t <= case when d.day = -2147483648 then '-infinity' else to_timestamp((d.day + 1) * 86400::float8) end
          and item_day_of(i.t) = d.day
          and (s.feed = 'mail' or (select true from document_text k where (k.item, k.t, k.number, k.shard_key) = (i.id, i.t, 0, $1)) is null)
        order by i.t, i.id, i.stated desc, i.payload desc) i
), files as materialized (
    select i.id, i.t, i.stream, i.attributes ? 'secret' as is_secret, f.number::int, f.type,
           coalesce(f.name ~ '\d{4}', false) as name_due,
           case when f.size ~ '^\d{1,18}$' then f.size::bigint else 0 end as bytes
    from shown i
    cross join lateral (
        select a.number, document_type(a.file ->> 'name', a.file ->> 'type') as type, a.file ->> 'size' as size,
               a.file ->> 'name' as name
        from jsonb_path_query(i.attributes, '$.attachments[*]') with ordinality a(file, number)
        where i.feed = 'mail'
        union all
        select 0, document_type(i.title, i.attributes ->> 'type'), i.attributes ->> 'bytes', i.title where i.feed = 'document'
        union all
        -- An iPhone names its screenshots like photos, but saves them as PNG.
        select 0, 'SCREENSHOT', i.attributes ->> 'bytes', null
        where i.feed = 'media' and (i.attributes ->> 'type' = 'image/png' and i.geom is null and not i.attributes ? 'device'
            or i.attributes ->> 'type' like 'image/%'
            and concat(i.title, ' ', i.attributes ->> 'fileName', ' ', i.attributes ->> 'folder')
                ~* 'screen.?(shot|cap)|bildschirm|capture d|captura de|schermata|schermafbeelding')) f
    where f.type is not null
), outdated as (
    -- Another version of an email can have other attachments.
    delete from document_text
    where ctid = any (array(
        select d.ctid
        from shown i cross join lateral (select ctid, number from document_text where (item, t, shard_key) = (i.id, i.t, $1) offset 0) d
        where i.feed = 'mail' and document_type(i.attributes -> 'attachments' -> d.number - 1 ->> 'name',
                                                i.attributes -> 'attachments' -> d.number - 1 ->> 'type') is null))
)
insert into document_text as d (shard_key, item, t, number, stream, type, bytes, name_due, state, scanned)
select $1, id, t, number, stream, type, bytes, name_due,
       case when type = 'SCREENSHOT' then 'NEEDS_OCR' when is_secret then 'SECRET' else 'PENDING' end,
       case when type = 'SCREENSHOT' then array[1] else '{}' end
from files f
where (select k.bytes from document_text k where (k.item, k.t, k.number, k.shard_key) = (f.id, f.t, f.number, $1)) is distinct from f.bytes
on conflict on constraint document_text_pkey do update
set type = excluded.type, bytes = excluded.bytes, state = excluded.state, scanned = excluded.scanned, preview = null
