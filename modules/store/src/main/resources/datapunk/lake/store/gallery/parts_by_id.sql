-- The times at which some items ($2) are part of a photo.
select stored, id from photo_part where shard_key = $1 and id = any ($2::uuid[])
