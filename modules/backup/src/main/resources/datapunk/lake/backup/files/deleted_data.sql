-- The files in the store that have deleted data: how many the lake is about to clean or delete, their size, and how many
-- it cannot clean now.
with accounts as materialized (
    select shard_key, fence is not null as is_fenced from account
    where exists (select from correction c where c.shard_key = account.shard_key and c.value ->> 'kind' = 'delete')
       or exists (select from removed_item r where r.shard_key = account.shard_key and r.deleted)
), uploads as materialized (
    select i.shard_key, i.id, original_key(g) as key, (g ->> 'bytes')::bigint as bytes,
           original_key(g) = any (i.dropped) as is_dropped, i.status in ('queued', 'running', 'waiting') as is_running, i.paused
    from accounts a
    join import i on i.shard_key = a.shard_key and i.given @> '[{"kept": true}]' and i.keep and i.status <> 'undone'
    cross join jsonb_array_elements(i.given) g
    where (g ->> 'kept')::boolean
), files as (
    select u.shard_key, u.key, u.bytes, w.problem is not null or u.is_running and u.paused as is_stuck
    from uploads u join upload_rewrite w on w.shard_key = u.shard_key and w.key = u.key and w.state = 'waiting'
    where not u.is_dropped
    union all
    select shard_key, key, bytes, false from uploads where is_dropped
    union all
    -- An import requests the rewriting of its files when it ends.
    select shard_key, key, bytes, paused from uploads
    where is_running and id in (
        select f.import_id
        from import_file f join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
        where (f.shard_key, f.import_id) in (select shard_key, id from uploads where is_running)
          and r.deleted_periods <> '{}' and not r.is_final)
    union all
    -- The copies of single photos, documents and emails.
    select s.shard_key, s.key, s.bytes, false
    from accounts a join media_source s on s.shard_key = a.shard_key and s.origin <> 'upload' and s.key <> ''
    where s.dirty and s.origin <> 'preview' or s.id in (
        select f.source
        from accounts b
        join removed_item r on r.shard_key = b.shard_key and r.deleted
        join media_file f on f.shard_key = r.shard_key and f.item = r.id
        where not exists (select from item_stored(f.shard_key, f.stream, f.t, f.item))
        union
        select f.source
        from accounts b
        join item i on i.shard_key = b.shard_key and i.media is not null and i.attributes ?? 'positionDeleted'
        join media_file f on f.shard_key = i.shard_key and f.item = i.id and not f.erased and not f.settled)
    union all
    select shard_key, key, 0, false from accounts join original_lock using (shard_key) where deleting
), states as (
    select max(f.bytes) as bytes, bool_or(f.is_stuck or a.is_fenced) as is_stuck
    from files f join accounts a using (shard_key)
    group by f.key
)
select count(*) filter (where not is_stuck), coalesce(sum(bytes) filter (where not is_stuck), 0)::bigint,
       count(*) filter (where is_stuck)
from states
