-- The lines of ended imports whose records were all deleted, if neither the lake nor its user's disk has their file,
-- or if a rewrite has taken them out of it.
-- With each, its file (the outermost archive), and whether that file had nothing else.
with deleted as materialized (
    select f.shard_key, f.import_id, f.ordinal, f.path, split_part(f.path, '!/', 1) as file, r.is_final
    from reading r
    join import_file f on f.shard_key = r.shard_key and f.reading_id = r.id
    where r.shard_key = ? and (r.deleted_periods <> '{}' and r.deleted > 0 or r.id = any (?::uuid[]))
      and f.path !~ '(^|!/)deleted-file-[0-9]+$'
      and not exists (select from support s where s.shard_key = r.shard_key and s.reading_id = r.id)
), files as materialized (
    select d.import_id, d.file, not exists (
        select from import_file o
        where o.shard_key = d.shard_key and o.import_id = d.import_id and split_part(o.path, '!/', 1) = d.file
          and o.format not in ('zip', 'tgz', 'tar', 'gzip', 'gz', 'tar.gz')
          and not reading_is_deleted(o.shard_key, o.reading_id)
          and (o.import_id, o.ordinal) not in (select import_id, ordinal from deleted)) as is_empty
    from (select distinct shard_key, import_id, file from deleted) d
    join import i on i.shard_key = d.shard_key and i.id = d.import_id
    where i.status not in ('queued', 'running', 'waiting') and not exists (
        select from jsonb_array_elements(i.given) g
        where (original_key(g) = '' or i.keep and original_key(g) <> all (i.dropped))
          and (g ->> 'name' = d.file or d.file like '%/*%' and starts_with(g ->> 'name', split_part(d.file, '*', 1))))
)
select d.import_id, d.ordinal, d.path, d.file, f.is_empty
from deleted d join files f using (import_id, file)
union
select import_id, ordinal, path, file, false from deleted where is_final and path <> file and file not in (select file from files)
order by 1, 2
