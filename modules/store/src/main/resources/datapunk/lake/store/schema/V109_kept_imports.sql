-- in_place: the files and folders of an import that the lake has no copy of, each path with its state: 'folder',
-- 'copying', 'declined', 'no-space', 'missing' or 'changed'. 'earlier' is copied unless lake.originals.keep is false.
-- A file that has been copied leaves it, and its entry in given becomes that of an upload, with its path in "from".
alter table import add column in_place jsonb not null default '{}';

-- keep: whether its files are copied; null follows lake.originals.keep.
alter table watched_folder add column keep boolean;

-- Copies of packed media need no confirmation.
alter table media_source drop column confirmed;

-- The first value of in_place. Of the subfolders of a watched folder, only archives are copied.
create function inputs_in_place(shard int, given jsonb, state text) returns jsonb language sql stable as $$
    select coalesce(jsonb_object_agg(path, state), '{}')
    from (
        select distinct
               case when is_single then path else left(path, strpos(name, '/') - length(name) - 1) end as path,
               case when is_single then $3 else 'folder' end as state
        from jsonb_to_recordset($2) g(path text, name text, kept boolean)
        cross join lateral (
            select strpos(name, '/') = 0 or name ~* '\.(zip|tgz|tar|tar\.gz)$' and exists (
                select from watched_folder w where w.shard_key = $1 and g.path = w.path || '/' || g.name)
        ) s(is_single)
        where not kept and path <> '' and name <> ''
    ) inputs
$$;

-- Turns the sources that the scan of an import has found at their paths into uploads, once the lake has their copies.
create function media_adopt(shard int, import_id uuid) returns void language sql as $$
    update media_source s set origin = 'upload', key = original_key(g)
    from import i cross join jsonb_path_query(i.given, '$[*] ? (exists(@.from))') g
    where i.shard_key = $1 and i.id = $2 and i.status <> 'undone'
      and s.shard_key = $1 and s.key = '' and s.path = g ->> 'from' and s.bytes = (g ->> 'bytes')::bigint
      and (s.modified = (g ->> 'modified')::bigint or s.scanned_by = $2)
$$;

set local lake.fence = off;

-- A file with the points of a period that was deleted together with its originals is not copied.
update import i
set in_place = inputs_in_place(i.shard_key, i.given, 'earlier') || coalesce((
    select jsonb_object_agg(g ->> 'path', 'declined')
    from correction c
    join reading r on r.shard_key = c.shard_key and (r.deleted > 0 and r.deleted_periods = '{}' or int8range(
        (extract(epoch from (c.value ->> 'start')::timestamptz) * 1000)::bigint,
        (extract(epoch from (c.value ->> 'end')::timestamptz) * 1000)::bigint) && any (r.deleted_periods))
    join import_file f on f.shard_key = r.shard_key and f.reading_id = r.id and f.import_id = i.id
    join jsonb_array_elements(i.given) g on g ->> 'name' = split_part(f.path, '!/', 1)
    where c.shard_key = i.shard_key and c.value ->> 'kind' = 'delete' and c.value ->> 'originals' = 'drop'
      and inputs_in_place(i.shard_key, jsonb_build_array(g), 'earlier') ->> (g ->> 'path') = 'earlier'), '{}')
where i.keep and not i.sample and i.status not in ('undone', 'replaced') and i.place <> 'moved'
  and i.given @> '[{"kept": false}]';

set local lake.fence = default;
