-- Those of some sources ($3) that an earlier attempt to scan an import ($2) has finished.
select id from media_source where shard_key = $1 and scanned_by = $2 and id = any ($3::uuid[])
