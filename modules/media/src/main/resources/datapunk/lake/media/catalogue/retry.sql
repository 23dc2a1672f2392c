-- Makes failed work pending again. $2: also scan the imports that were scanned completely.
with scans as (
    delete from media_scan where shard_key = $1 and ($2 or not complete)
), sources as (
    update media_source set scanned_by = null where shard_key = $1 and $2 and scanned_by is not null
), files as (
    update media_file f set settled = false
    where f.shard_key = $1 and f.packing = 'packed' and f.settled and $2 and not exists (select from media_copies(f.shard_key, f.item, f.t, f.digest))
), unerased as (
    update media_file set settled = false where shard_key = $1 and $2 and packing <> 'packed' and settled and source in (
        select id from media_source where shard_key = $1 and origin = 'copy')
)
delete from thumbnail where shard_key = $1 and image is null
