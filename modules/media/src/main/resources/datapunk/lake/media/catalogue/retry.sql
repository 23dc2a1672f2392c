-- Makes failed work pending again. $2: also scan the imports that were scanned completely.
with scans as (
    delete from media_scan where shard_key = $1 and ($2 or not complete)
), sources as (
    update media_source set scanned_by = null where shard_key = $1 and $2 and scanned_by is not null
), files as (
    update media_file set skipped = false where shard_key = $1 and packing = 'packed' and skipped and $2
)
delete from thumbnail where shard_key = $1 and image is null
