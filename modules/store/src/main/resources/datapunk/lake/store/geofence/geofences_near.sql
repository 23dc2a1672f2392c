-- The geofences that touch a box, and those with the given IDs.
select id, st_asewkb(shape, 'XDR'), radius
from geofence, (values (?::float8, ?::float8, ?::float8, ?::float8)) as box (w, s, e, n)
where shard_key = ?
  and (id = any (?)
       or south <= n and north >= s and (west <= e and east >= w or west + 360 <= e or east - 360 >= w))
