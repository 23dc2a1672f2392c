-- Removes the thumbnails that have no location. Returns a row for each, up to 5,000.
delete from thumbnail
where shard_key = $1 and item = any (array(
    select t.item from thumbnail t
    where t.shard_key = $1 and not exists (select from media_file f where f.shard_key = $1 and f.item = t.item)
    limit 5000))
returning item
