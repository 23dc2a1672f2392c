-- Adds sources ($2) and the locations ($3) of those items that the lake has. An older reader may have
-- stored a photo at its wall-clock time, and a re-read may have moved it since.
with source as (
    insert into media_source (shard_key, id, origin, place, path, key, name, bytes, modified, scanned_by)
    select $1, s.* from jsonb_to_recordset($2::jsonb) s(
        id uuid, origin text, place text, path text, key text, name text, bytes bigint, modified bigint, scanned_by uuid)
    on conflict (shard_key, id) do update set scanned_by = excluded.scanned_by
), found as (
    select distinct on (f.item, f.source, f.digest, case when f.digest is not null then i.t end)
           f.*, s.id::int as stream, i.t as stored,
           coalesce(d.type, f.type) as stored_type
    from jsonb_to_recordset($3::jsonb) f(
            item uuid, source uuid, type text, path text, entry bigint, start bigint, length bigint, packing text,
            zip_offset bigint, zip_bytes bigint, zip_crc bigint, feed text, kind text, t timestamptz, digest uuid,
            checksum uuid)
    join stream s on s.shard_key = $1 and s.feed = f.feed and s.kind = f.kind
    cross join lateral (
        select t from item_stored($1, s.id::int, f.t, f.item)
        union all
        select t from stored_item
        where f.feed = 'media' and shard_key = $1 and stream = s.id::int and id = f.item
          and t between f.t - interval '27 hours' and f.t + interval '27 hours' and isfinite(f.t)
        limit 1
    ) i
    left join lateral (
        select document_file_type(v.title, v.attributes) as type
        from (select title, attributes from item_shown($1, s.id::int, f.t, f.item)
              union all
              select title, attributes from hidden_item
              where shard_key = $1 and stream = s.id::int and t = f.t and id = f.item) v
        where f.feed = 'document'
        limit 1
    ) d on true
    where f.feed <> 'document' or d.type is not null
    order by f.item, f.source, f.digest, case when f.digest is not null then i.t end, f.entry, f.start
), outdated as (
    -- An email's range under its former ID, and a copy that may hold another email with the same ID.
    delete from media_file
    where ctid = any (array(
        select o.ctid from found f cross join lateral (
            select ctid from media_file
            where shard_key = $1 and source = f.source and entry = f.entry and start = f.start and item <> f.item
            union all
            select ctid from media_file
            where shard_key = $1 and item = f.item and t = f.stored and digest = '00000000-0000-0000-0000-000000000000'
        ) o
        where f.digest is not null))
    returning source
), copies as (
    update media_source set dirty = true where shard_key = $1 and origin = 'copy' and id in (select source from outdated)
)
insert into media_file (
    shard_key, stream, t, item, source, type, path, entry, start, length, packing, zip_offset, zip_bytes, zip_crc, digest,
    checksum)
select $1, f.stream, f.stored, f.item, f.source, f.stored_type, f.path, f.entry, f.start, f.length, f.packing, f.zip_offset,
       f.zip_bytes, f.zip_crc, f.digest, f.checksum
from found f
-- One location is enough for what a source has several times.
where (select true from media_file o
       where o.shard_key = $1 and o.item = f.item and o.source = f.source and (o.entry, o.start) <> (f.entry, f.start)
         and (f.digest is null or o.digest = f.digest and o.t = f.stored)
       limit 1) is null
on conflict (shard_key, item, source, entry, start) do update
set t = excluded.t, digest = excluded.digest, type = excluded.type, checksum = excluded.checksum,
    settled = media_file.settled and excluded.digest is null
where (media_file.t, media_file.digest, media_file.type, media_file.checksum)
      is distinct from (excluded.t, excluded.digest, excluded.type, excluded.checksum)
