-- Route tiles of all time where the user often was. A change of the routes deletes them in its own transaction.
create table way_tile (
    shard_key integer not null,
    z         integer not null,
    x         integer not null,
    y         integer not null,
    body      bytea   not null,
    gzip      boolean not null,
    primary key (shard_key, z, x, y)
);
alter table way_tile alter body set storage external;

-- The accounts whose tiles are yet to be drawn. Each change of the routes gives the job another ID.
create table way_tile_job (
    shard_key integer     primary key,
    id        uuid        not null default gen_random_uuid(),
    due       timestamptz not null
);

insert into way_tile_job (shard_key, due) select shard_key, now() + '1 minute' from stay group by 1 having count(*) > 250;
select fence_tables();
