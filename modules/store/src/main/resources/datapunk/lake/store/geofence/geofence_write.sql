insert into geofence (shard_key, id, name, shape, radius, west, south, east, north)
values (?, ?, ?, st_geomfromewkb(?), ?, ?, ?, ?, ?)
on conflict (shard_key, id) do update
set (name, shape, radius, west, south, east, north) =
    (excluded.name, excluded.shape, excluded.radius, excluded.west, excluded.south, excluded.east, excluded.north)
