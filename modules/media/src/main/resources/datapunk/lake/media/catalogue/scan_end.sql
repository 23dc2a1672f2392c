-- Records the scan of an import ($2), and forgets the earlier versions of files that it has found again, unless the
-- lake has stored them.
-- The sources are grouped, because without statistics a join would compare each of them with all others.
with versions as materialized (
    select array_agg(id) filter (where key = '') as ids, array_agg(id) filter (where scanned_by = $2) as found
    from media_source where shard_key = $1 and origin = 'path'
    group by path, place
    having count(*) > 1
), replaced as (
    delete from media_file old
    using versions v, unnest(v.ids) was(id), unnest(v.found) now(id)
    where was.id <> now.id and old.shard_key = $1 and old.source = was.id
      and exists (select from media_file f where f.shard_key = $1 and f.item = old.item and f.source = now.id
                    and (f.digest is null or f.t = old.t))
)
insert into media_scan (shard_key, import_id, complete) values ($1, $2, $3)
on conflict (shard_key, import_id) do update set complete = excluded.complete
