-- One photo of each day in an album ($2).
select distinct on (photo_day(stored)) stored, id from photo where shard_key = $1 and $2::text = any (folders)
