-- Adds sources ($2) and the locations ($3) of those items that the lake has. An older reader may have
-- stored a photo at its wall-clock time, and a re-read may have moved it since.
with source as (
    insert into media_source (shard_key, id, origin, place, path, key, name, bytes, modified, scanned_by)
    select $1, s.* from jsonb_to_recordset($2::jsonb) s(
        id uuid, origin text, place text, path text, key text, name text, bytes bigint, modified bigint, scanned_by uuid)
    on conflict (shard_key, id) do update set scanned_by = excluded.scanned_by
)
insert into media_file (
    shard_key, stream, t, item, source, type, path, entry, start, length, packing, zip_offset, zip_bytes, zip_crc)
select distinct on (f.item, f.source) $1, s.id, i.t, f.item, f.source, f.type, f.path, f.entry, f.start, f.length, f.packing, f.zip_offset,
       f.zip_bytes, f.zip_crc
from jsonb_to_recordset($3::jsonb) f(
        item uuid, source uuid, type text, path text, entry bigint, start bigint, length bigint, packing text,
        zip_offset bigint, zip_bytes bigint, zip_crc bigint, erased boolean, feed text, kind text, t timestamptz)
join stream s on s.shard_key = $1 and s.feed = f.feed and s.kind = f.kind
cross join lateral (
    select t from item_stored($1, s.id::int, f.t, f.item)
    union all
    select t from stored_item
    where f.feed = 'media' and shard_key = $1 and stream = s.id::int and id = f.item
      and t between f.t - interval '27 hours' and f.t + interval '27 hours' and isfinite(f.t)
    limit 1
) i
order by f.item, f.source, f.entry, f.start
on conflict (shard_key, item, source) do update set t = excluded.t where media_file.t <> excluded.t
