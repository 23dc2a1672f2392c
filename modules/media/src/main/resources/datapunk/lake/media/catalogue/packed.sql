-- The sources with files that must be copied before they can be shown.
select s.id as source_id, s.origin, s.place, s.path as source_path, s.key, s.name, s.bytes, s.modified, p.files, p.length
from (
    select f.source, count(*) as files, sum(f.length)::bigint as length
    from media_file f
    where f.shard_key = $1 and f.packing = 'packed' and not f.settled and not exists (select from media_copies(f.shard_key, f.item, f.t, f.digest))
    group by f.source
) p
join media_source s on s.shard_key = $1 and s.id = p.source
order by p.length
