-- As in the query for the days that undo removes.
select s.day from (select shard_key, reading_id from support where shard_key = %d limit 1) sample,
    lateral (select day from support where shard_key = sample.shard_key and reading_id = sample.reading_id offset 0) s
