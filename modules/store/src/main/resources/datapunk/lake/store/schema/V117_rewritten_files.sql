-- A kept file that has had deleted data. state: 'waiting' to be rewritten, 'clean', or 'kept' as it is by the user's choice.
-- request: counts the deletions, so that one during a rewrite is not missed. problem: why the last attempt has failed.
-- staged: the keys of new files that may be in the store. is_records: the whole file was replaced by its remaining records.
create table upload_rewrite (
    shard_key  int         not null,
    key        text        not null,
    state      text        not null check (state in ('waiting', 'clean', 'kept')),
    request    bigint      not null default 1,
    due        timestamptz not null default now(),
    problem    text,
    staged     text[]      not null default '{}',
    is_records boolean     not null default false,
    primary key (shard_key, key)
);

-- cut: the records by kind that the kept file has lost since this reading; null unless the file has been rewritten.
-- is_final: no kept file is left that its reader could read again.
alter table reading
    add column cut      jsonb,
    add column is_final boolean not null default false;

-- The user chose to keep the uploaded files as they are.
alter table removed_item add column keeps_originals boolean not null default false;

-- The SHA-256 from which the contents of an original have their IDs. A rewritten file keeps that of the imported one.
create function original_identity(given jsonb) returns text language sql immutable as $$
    select coalesce(given ->> 'identity', right(original_key(given), 64))
$$;

-- The originals that the imports of an account keep.
create function kept_originals(shard int) returns table (import_id uuid, key text, entry jsonb) language sql stable as $$
    select i.id, original_key(g), g
    from import i cross join jsonb_array_elements(i.given) g
    where i.shard_key = $1 and i.given @> '[{"kept": true}]' and i.keep and i.status <> 'undone'
      and (g ->> 'kept')::boolean and original_key(g) <> all (i.dropped)
$$;

-- The advisory lock that a backup shares while it copies the files of its snapshot. No dropped file is deleted meanwhile.
create function backup_lock() returns bigint language sql immutable as $$
    select hashtextextended('files of a backup', 0)
$$;

-- Earlier releases kept the files with deleted data. They recorded --keep-originals only for periods. For items, the option
-- made a difference only to a file that has nothing else.
with periods as materialized (
    select shard_key, value ->> 'originals' is not distinct from 'keep' as keeps,
           int8range((extract(epoch from (value ->> 'start')::timestamptz) * 1000)::bigint,
                     (extract(epoch from (value ->> 'end')::timestamptz) * 1000)::bigint) as period
    from correction
    where value ->> 'kind' = 'delete'
), affected as materialized (
    select distinct f.shard_key, f.import_id, split_part(f.path, '!/', 1) as file
    from reading r
    join import_file f on f.shard_key = r.shard_key and f.reading_id = r.id
    where (r.deleted > 0 or r.deleted_periods <> '{}')
      and ('empty'::int8range = any (r.deleted_periods) and (f.path ~ '!/|/\*' or not reading_is_deleted(r.shard_key, r.id))
           or exists (select from periods p
                      where p.shard_key = r.shard_key and not p.keeps
                        and (p.period = any (r.deleted_periods) or r.deleted_periods = '{}')))
), kept as materialized (
    select a.shard_key, k.import_id, k.key, k.entry ->> 'name' as name
    from (select distinct shard_key from affected) a, kept_originals(a.shard_key) k
)
insert into upload_rewrite (shard_key, key, state)
select k.shard_key, k.key, 'waiting'
from kept k join affected a on (a.shard_key, a.import_id, a.file) = (k.shard_key, k.import_id, k.name)
union
select k.shard_key, k.key, 'waiting'
from kept k join affected a on (a.shard_key, a.import_id) = (k.shard_key, k.import_id)
where a.file like '%/*%' and starts_with(k.name, split_part(a.file, '*', 1));

select fence_tables();
