-- Takes a message out of quarantine; answers how many of its records were rejected, 0 if it is not there any more.
with gone as (
    delete from rejected_message where shard_key = ? and id = ? and message is not null returning rejects
)
select coalesce(sum(jsonb_array_length(rejects)), 0) from gone
