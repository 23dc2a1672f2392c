with staged as (delete from reject_stage returning *)
insert into quarantine (shard_key, reading_id, ordinal, reason, field, position, fragment)
select %d, '%s', ordinal, reason, field, position, fragment from staged
on conflict (shard_key, reading_id, ordinal) do nothing
