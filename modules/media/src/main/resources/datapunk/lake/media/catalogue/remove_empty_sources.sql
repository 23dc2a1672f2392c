-- Removes up to 5,000 sources without locations, and releases those that the lake made or restored.
-- $2: the place of its store.
with removed as (
    delete from media_source
    where shard_key = $1 and id = any (array(
        select s.id from media_source s
        where s.shard_key = $1 and not exists (select from media_file f where f.shard_key = $1 and f.source = s.id)
        limit 5000))
    returning origin, place, key
), released as (
    insert into original_lock (shard_key, place, key, deleting, until)
    select $1::int, case when $2 = 'shared' or place in ('shared', '', 'moved') then $2 else place end, key, true, now()
    from removed where origin <> 'upload' and key <> ''
    union
    -- A restored file has the place of its import, which may have been another host.
    select $1::int, $2, key, true, now() from removed where origin = 'path' and key <> ''
    on conflict (shard_key, place, key) do nothing
)
select from removed
