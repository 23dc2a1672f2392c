select ordinal, path, content, format, status in ('done', 'replaced') and not partial and left_out = 0, bytes,
       -- A file without a reader is never only location data, because the lake may lack some of its content.
       selected_counts(observations, elements - '#places:document')::text,
       greatest(rejected - deleted - left_out, 0), array(select jsonb_object_keys(elements)),
       coalesce(message, ''), reading_is_deleted(shard_key, reading_id), deleted
from import_file
where shard_key = ? and import_id = ?
