-- Takes up to 5,000 packed files that have a copy out of the index of pending ones. Returns a row for each.
update media_file u set settled = true
from (
    select f.item, f.source from media_file f
    where f.shard_key = $1 and f.packing = 'packed' and not f.settled and exists (
        select from media_file o join media_source c on c.shard_key = o.shard_key and c.id = o.source
        where o.shard_key = $1 and o.item = f.item and c.origin = 'copy')
    limit 5000
) g
where u.shard_key = $1 and u.item = g.item and u.source = g.source
returning u.item
