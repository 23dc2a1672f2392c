-- Adds copies ($2) and their locations ($3), each made from a location of the same item in the source "original".
with source as (
    insert into media_source (shard_key, id, origin, place, path, key, name, bytes, modified)
    select $1, s.* from jsonb_to_recordset($2::jsonb) s(
        id uuid, origin text, place text, path text, key text, name text, bytes bigint, modified bigint)
    on conflict (shard_key, id) do update set dirty = false
    returning key
), unlocked as (
    delete from original_lock where shard_key = $1 and not deleting and key in (select key from source)
)
insert into media_file (shard_key, stream, t, item, source, type, path, entry, start, length, packing, erased, digest, checksum)
select $1, o.stream, o.t, f.item, f.source, f.type, f.path, f.entry, f.start, f.length, f.packing, f.erased, o.digest,
       o.checksum
from jsonb_to_recordset($3::jsonb) f(
        item uuid, source uuid, type text, path text, entry bigint, start bigint, length bigint, packing text,
        zip_offset bigint, zip_bytes bigint, zip_crc bigint, erased boolean, original uuid, original_entry bigint,
        original_start bigint)
join media_file o on o.shard_key = $1 and o.item = f.item and o.source = f.original
    and o.entry = f.original_entry and o.start = f.original_start
on conflict (shard_key, item, source, entry, start) do update
set erased = excluded.erased, t = excluded.t, digest = excluded.digest
