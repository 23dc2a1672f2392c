-- A file that contains photos, videos, sounds or emails.
-- origin: 'path' (imported by path or URL), 'upload', 'copy' (made by the lake) or 'preview' (of an upload that was not kept).
-- key: ACCOUNT/SHA-256 in the store of originals, '' for a path. scanned_by: the last import whose scan finished it.
-- confirmed: its packed files may be copied. dirty: a copy that must be written again, because it holds deleted data.
create table media_source (
    shard_key  int     not null,
    id         uuid    not null,
    origin     text    not null,
    place      text    not null,
    path       text    not null,
    key        text    not null,
    name       text    not null,
    bytes      bigint  not null,
    modified   bigint  not null,
    scanned_by uuid,
    confirmed  boolean not null default false,
    dirty      boolean not null default false,
    primary key (shard_key, id)
);
create index media_source_key on media_source (shard_key, key) where key <> '';

-- Where a source has the bytes of an item. stream and t are those of the item.
-- entry: the number of the archive entry, in the order of a walk. start, length: the range within that entry.
-- packing: 'none', 'stored' or 'deflated' (in the outermost zip), or 'packed' (readable only by a walk).
-- erased: a copy without metadata. settled: it has a copy, or copying it has failed.
create table media_file (
    shard_key  int         not null,
    item       uuid        not null,
    source     uuid        not null,
    stream     int         not null,
    t          timestamptz not null,
    type       text        not null,
    path       text        not null,
    entry      bigint      not null,
    start      bigint      not null,
    length     bigint      not null,
    packing    text        not null,
    zip_offset bigint      not null default 0,
    zip_bytes  bigint      not null default 0,
    zip_crc    bigint      not null default 0,
    erased     boolean     not null default false,
    settled    boolean     not null default false,
    primary key (shard_key, item, source)
);
create index media_file_source on media_file (shard_key, source, entry, start);
create index media_file_time on media_file (shard_key, stream, t);
create index media_file_packed on media_file (shard_key, source) where packing = 'packed' and not settled;

-- An import whose files were scanned for media. complete: all of them could be read.
create table media_scan (
    shard_key int     not null,
    import_id uuid    not null,
    complete  boolean not null,
    primary key (shard_key, import_id)
);

-- A small JPEG of a photo or video, or the code of the reason why there is none. Backups leave its rows out.
create table thumbnail (
    shard_key int  not null,
    item      uuid not null,
    image     bytea,
    failure   text,
    primary key (shard_key, item)
);
alter table thumbnail alter column image set storage external;

-- epoch, gen: the locations of removed items are deleted up to this generation. secret: seals media links.
-- Backups leave its rows out.
create table media_state (
    shard_key int    primary key,
    epoch     int    not null default -1,
    gen       bigint not null default 0,
    secret    bytea  not null default uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())
);

create index item_position_deleted on item (shard_key, t) where media is not null and attributes ? 'positionDeleted';

-- Whether an import has photos, videos, sounds or emails that have not been located yet.
create function media_unscanned(shard int, import_id uuid) returns boolean language sql stable cost 1000 as $$
    select not exists (select from media_scan s where s.shard_key = $1 and s.import_id = $2)
       and exists (select from import_file f
                   where f.shard_key = $1 and f.import_id = $2 and f.format in ('photo', 'video', 'sound', 'mbox', 'eml'))
$$;

-- Uploads that no import keeps, and that stay until their media are saved.
-- previews: the user chose not to keep the upload, so only previews are saved.
create function media_unsaved() returns table (shard_key int, key text, place text, previews boolean)
language sql stable cost 10000 as $$
    with upload as materialized (
        select i.shard_key, i.id, i.place, i.keep, i.status, original_key(g) as key,
               i.status in ('queued', 'running', 'waiting') or i.keep and original_key(g) <> all (i.dropped) as needed
        from import i cross join jsonb_array_elements(i.given) g
        where i.given @> '[{"kept": true}]' and i.status <> 'undone' and (g ->> 'kept')::boolean
    )
    select u.shard_key, u.key, max(u.place), not bool_or(u.keep)
    from upload u
    group by u.shard_key, u.key
    having not bool_or(u.needed)
       and (exists (select from media_source s
                    where s.shard_key = u.shard_key and s.key = u.key and s.key <> '' and s.origin = 'upload')
            or bool_or(not u.needed and u.status <> 'replaced' and media_unscanned(u.shard_key, u.id)))
$$;
