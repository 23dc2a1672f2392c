-- The message may be stored at any time, because its file may have been read with other options since.
select from stored_item
where shard_key::bigint = ? and stream = ?::int and parent = ? and id = ? and attributes -> 'positionDeleted' is not null
limit 1
