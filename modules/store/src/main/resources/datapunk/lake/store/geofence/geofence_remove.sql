with emptied as (delete from geofence_presence where shard_key = ? and geofence = ?)
delete from geofence where shard_key = ? and id = ?
