-- Uploaded originals are stored as ACCOUNT/SHA-256, no longer as SHA-256/NAME. The files are moved at the next start.
update import
set given = (
        select jsonb_agg(
            case when (g ->> 'kept')::boolean
                then g || jsonb_build_object(
                    'path', regexp_replace(g ->> 'path', '([0-9a-f]{64})/[^/]+$', shard_key || '/\1'))
                else g end order by n)
        from jsonb_array_elements(given) with ordinality as e(g, n))
where given @> '[{"kept": true}]';

update import
set dropped = array(select distinct shard_key || '/' || left(d, 64) from unnest(dropped) d order by 1)
where dropped <> '{}';

-- The key of an uploaded original, which stays the same when it moves; '' for another file.
create or replace function original_key(given jsonb) returns text language sql immutable as $$
    select case when (given ->> 'kept')::boolean
        then coalesce(substring(given ->> 'path' from '[0-9]+/[0-9a-f]{64}$'), '') else '' end
$$;

-- An original that a process is storing or deleting. Until the lock ends, no other process does the opposite.
-- place: as in import, the id of a data folder, or 'shared' for the store of all hosts.
create table original_lock (
    shard_key int not null,
    place     text not null,
    key       text not null,
    deleting  boolean not null,
    until     timestamptz not null,
    primary key (shard_key, place, key)
);
