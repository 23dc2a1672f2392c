delete from original_lock
where shard_key = ? and place = ? and key in (select unnest(?::text[])) and (deleting = ? or until <= now())
