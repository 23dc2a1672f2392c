select id, name from geofence where shard_key = ?
