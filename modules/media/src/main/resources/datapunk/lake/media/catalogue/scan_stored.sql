-- The files at some paths ($2) that the lake has copied or restored, the latest version last.
select id as source_id, origin, place, path as source_path, key, name, bytes, modified
from media_source
where shard_key = $1 and origin in ('path', 'upload') and key <> '' and path in (select unnest($2::text[]))
order by modified
