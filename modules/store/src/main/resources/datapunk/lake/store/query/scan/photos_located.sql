-- A row if any photo has a position.
select from photo where shard_key = $1 and lat is not null limit 1
