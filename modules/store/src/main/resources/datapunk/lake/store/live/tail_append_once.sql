-- Appends unless the idempotency key is known. Answers which of the devices $3 are no more, whether the key was known,
-- and whether it came with another message then. xmax is 0 in a row that was inserted and not updated.
with gone as (
    select unnest($3::text[]) as id except select id from live_device where shard_key = $1 and not removed
), claimed as (
    insert into idempotency_key as k (shard_key, key, content)
    select $1, $4, $5 where not exists (select from gone)
    on conflict (shard_key, key) do update set used = now()
    returning k.content, k.xmax = 0 as fresh
), appended as (
    insert into tail (shard_key, data) select $1, $2 from claimed where fresh
)
select array(select id from gone), exists (select from claimed where not fresh), exists (select from claimed where content <> $5)
