-- One row for each photo, video or sound file, with its sidecar and copies merged. Derived by store.gallery.
-- Times are UTC milliseconds, positions 1e-7 degrees.
create table photo (
    shard_key        int     not null,
    -- The item whose time counts. An undated photo has the largest bigint as its time.
    stored           bigint  not null,
    id               uuid    not null,
    title            text    not null,
    -- The file to show; null if only a sidecar was imported.
    file_stored      bigint,
    file_id          uuid,
    type             text    not null,
    bytes            bigint  not null,
    width            int     not null,
    height           int     not null,
    millis           bigint  not null,
    -- What the items report.
    taken            bigint  not null,
    wall_clock       boolean not null,
    position_deleted boolean not null,
    recorded_zone    text,
    -- What follows from that and the timeline. floating: t is wall-clock time in an unknown zone.
    -- day: the local day since 1970; null if it depends on the viewer's zone.
    t                bigint  not null,
    floating         boolean not null,
    day              int,
    zone             text,
    lon              int,
    lat              int,
    cell             bigint,
    inferred         boolean not null,
    place            bigint,
    primary key (shard_key, stored, id)
);
create index photo_position on photo (lat, lon) where lat is not null;
create index photo_undated on photo (shard_key, title, id) where stored = 9223372036854775807;

-- The items that each photo consists of. versions: for an undated item, a hash of the payloads that were grouped.
create table photo_part (
    shard_key    int    not null,
    stored       bigint not null,
    id           uuid   not null,
    photo_stored bigint not null,
    photo_id     uuid   not null,
    versions     uuid,
    primary key (shard_key, stored, id)
);
create index photo_part_photo on photo_part (photo_id);
