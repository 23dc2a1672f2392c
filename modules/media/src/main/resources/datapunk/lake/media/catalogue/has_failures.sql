select from media_scan where shard_key = $1 and not complete
union all
select from thumbnail where shard_key = $1 and image is null
limit 1
