-- Takes up to 5,000 packed files that have a copy out of the index of pending ones. Returns a row for each.
update media_file u set settled = true
from (
    select f.item, f.source, f.entry, f.start from media_file f
    where f.shard_key = $1 and f.packing = 'packed' and not f.settled and exists (select from media_copies(f.shard_key, f.item, f.t, f.digest))
    limit 5000
) g
where u.shard_key = $1 and (u.item, u.source, u.entry, u.start) = (g.item, g.source, g.entry, g.start)
returning u.item
