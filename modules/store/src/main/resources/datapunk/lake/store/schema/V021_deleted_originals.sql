-- deleted_periods: the deleted periods (UTC milliseconds) of which the content has positions.
alter table reading add column deleted_periods int8range[] not null default '{}';
create index reading_deleted_periods on reading (shard_key) where deleted_periods <> '{}';

-- dropped: the uploaded originals that a deletion has removed, each as its original_key.
alter table import add column dropped text[] not null default '{}';

-- SHA-256 and name of an uploaded original, which stay the same when the data folder moves; '' for another file.
create function original_key(given jsonb) returns text language sql immutable as $$
    select case when (given ->> 'kept')::boolean
        then coalesce(substring(given ->> 'path' from '[0-9a-f]{64}/[^/]+$'), '') else '' end
$$;
