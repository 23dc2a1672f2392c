-- One photo of each day.
select distinct on (photo_day(stored)) stored, id from photo where shard_key = $1
