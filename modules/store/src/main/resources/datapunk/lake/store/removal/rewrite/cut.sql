-- Adds to what the readings of a content have lost. A reading stays for good if its file is gone, unless the file's
-- remaining records come from a newer reader.
update reading r
set (cut, is_final) = (
    select coalesce(jsonb_object_agg(o.key, lost), '{}'),
           r.is_final or coalesce(bool_and(lost >= o.value::bigint) or (r.format, r.reader_version) = (a.format, a.version), false)
    from jsonb_each_text(r.observations) o,
         lateral (select coalesce((r.cut ->> o.key)::bigint, 0) + coalesce((a.records ->> o.key)::bigint, 0) as lost) l)
from (values (?::int, ?::uuid, ?::jsonb, ?::text, ?::int)) a(shard, content, records, format, version)
where r.shard_key = a.shard and r.content = a.content
