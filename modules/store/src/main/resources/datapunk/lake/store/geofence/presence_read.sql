select device, geofence from geofence_presence where shard_key = ? and device = any (?)
