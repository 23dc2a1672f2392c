-- The times at which an item ($2) is part of a photo.
select stored from photo_part where shard_key = $1 and id = $2::uuid order by stored limit 4
