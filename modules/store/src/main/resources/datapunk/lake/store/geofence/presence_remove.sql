delete from geofence_presence
where shard_key = ? and (device, geofence) in (select * from unnest(?::text[], ?::text[]))
