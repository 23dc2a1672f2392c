select name, st_asewkb(shape, 'XDR'), radius from geofence where shard_key = ? and id = ?
