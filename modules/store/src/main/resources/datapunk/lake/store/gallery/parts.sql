-- The items of a period ($2 to $3, milliseconds) that belong to stored photos.
select stored, id from photo_part where shard_key = $1 and stored >= $2 and stored < $3
