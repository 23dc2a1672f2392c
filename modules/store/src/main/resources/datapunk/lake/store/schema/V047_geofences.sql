-- shape: the centre of a circle, or polygons. radius: metres, 0 for polygons.
-- Longitudes of polygons and of the bounding box continue beyond ±180 across the antimeridian.
create table geofence (
    shard_key int         not null,
    id        text        not null,
    name      text        not null,
    shape     geometry    not null,
    radius    float8      not null,
    west      float8      not null,
    south     float8      not null,
    east      float8      not null,
    north     float8      not null,
    created   timestamptz not null default clock_timestamp(),
    primary key (shard_key, id)
);

-- A live device that is inside a geofence.
-- since: the time of the point with which it entered, in UTC milliseconds; null if that is not known.
create table geofence_presence (
    shard_key int  not null,
    device    text not null,
    geofence  text not null,
    since     bigint,
    primary key (shard_key, device, geofence)
);

-- A crossing has the columns of a position, and its geofence.
alter table event add column geofence text;
alter table webhook add column geofences text[] not null default '{}';

-- An account that shares its current position with the others in this table.
-- device: the live device whose position it shares; null for the newest position of any of its own.
-- earliest: positions before this time, in UTC milliseconds, are not shared, because a deletion has uncovered them.
create table family_member (
    shard_key int         primary key,
    device    text,
    since     timestamptz not null default now(),
    earliest  bigint      not null default 0
);

select fence_tables();
