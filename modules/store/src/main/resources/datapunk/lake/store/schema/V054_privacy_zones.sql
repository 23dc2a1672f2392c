-- A circle that no share link shows. lon, lat: degrees. radius: metres.
-- home: made from a home of the timeline. A home without a row has a zone all the same.
create table privacy_zone (
    shard_key int              not null,
    id        uuid             not null default gen_random_uuid(),
    name      text             not null,
    lon       double precision not null,
    lat       double precision not null,
    radius    int              not null,
    home      boolean          not null,
    enabled   boolean          not null,
    created   timestamptz      not null default clock_timestamp(),
    primary key (shard_key, id)
);

-- Decides how far, and in which direction, the area that hides a zone is shifted.
alter table account add column zone_secret uuid not null default gen_random_uuid();

select fence_tables();
