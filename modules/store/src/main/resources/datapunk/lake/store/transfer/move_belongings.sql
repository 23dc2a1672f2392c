-- The parameters are the account and the places that this process can read. Files at the place 'moved' have already
-- stayed behind in an earlier move.
with asked (shard_key, places) as (
    values (?::int, ?::text[])
), imports as (
    select import.*, places from import join asked using (shard_key) where status not in ('undone', 'replaced')
), devices as (
    select live_device.* from live_device join asked using (shard_key) where key_hash is not null
), server_files as (
    select g ->> 'path' as path
    from imports cross join jsonb_array_elements(given) g
    where not (g ->> 'kept')::boolean and not sample and place <> 'moved'
    union
    select path from media_source join asked using (shard_key) where key = '' and place <> 'moved'
    union
    select path from watched_folder join asked using (shard_key)
    order by 1
    limit 3
)
select name,
       (select count(*) from devices),
       (select count(*) from devices where mqtt),
       (select count(*) from imports where status in ('queued', 'running', 'waiting')),
       (select coalesce(jsonb_agg(path), '[]') from server_files),
       (select count(*) from imports where given @> '[{"kept": true}]' and place <> all (places))
from account join asked using (shard_key)
where deleted is null
