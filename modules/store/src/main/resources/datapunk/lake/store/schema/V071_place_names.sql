-- street: the nearest named street. street_maps: the maps in which it was last looked up, or empty if that is due.
-- category: an OpenStreetMap tag value from the user's edit.
alter table place
    add street      text not null default '',
    add street_maps text not null default '',
    add category    text not null default '';

-- The tile server that may receive requests for all places of an account.
create table tile_consent (
    shard_key int  primary key,
    host      text not null
);

select fence_tables();
