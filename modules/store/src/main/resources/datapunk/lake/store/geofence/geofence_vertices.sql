select coalesce(sum(st_npoints(shape)), 0) from geofence where shard_key = ?
