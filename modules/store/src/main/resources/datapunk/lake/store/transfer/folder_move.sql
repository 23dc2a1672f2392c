-- Rewrites the paths inside a data folder that has moved. A folder that is already watched at its new path stays so.
with asked (folder_id, former, present, entries) as (
    values (?::text, ?::text || '/', ?::text || '/', ?::text[])
), imports as (
    update import set given = (
        select jsonb_agg(g || jsonb_build_object('path', moved_path(g ->> 'path', former, present, entries)) order by n)
        from jsonb_array_elements(given) with ordinality as e(g, n))
    from asked
    where place in ('', folder_id)
      and exists (select from jsonb_array_elements(given) g where starts_with(g ->> 'path', former))
), media as (
    update media_source set path = moved_path(path, former, present, entries) from asked
    where place in ('', folder_id) and origin = 'path' and starts_with(path, former)
), folders as (
    update watched_folder w set path = moved_path(path, former, present, entries) from asked
    where place = folder_id and not exists (
        select from watched_folder o
        where (o.shard_key, o.place, o.path) = (w.shard_key, w.place, moved_path(w.path, former, present, entries)))
    returning shard_key, path
)
update watched_file w set folder = f.path, path = moved_path(w.path, former, present, entries)
from asked, folders f
where (w.shard_key, w.place, moved_path(w.folder, former, present, entries)) = (f.shard_key, folder_id, f.path)
