-- Answers like tail_append_once.
with appended as (
    insert into tail (shard_key, data) values ($1, $2)
)
select array(select unnest($3::text[]) except select id from live_device where shard_key = $1 and not removed), false, false
