delete from media_scan where shard_key = $1 and import_id = any ($2::uuid[])
