insert into quarantine (reading_id, shard_key, ordinal, reason, field, position, fragment)
select ?, shard_key, ordinal, reason, field, position, fragment from quarantine where shard_key = ? and reading_id = ?
