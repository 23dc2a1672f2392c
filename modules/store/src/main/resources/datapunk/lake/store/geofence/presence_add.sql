insert into geofence_presence (shard_key, device, geofence, since)
select ?, device, geofence, nullif(since, 0) from unnest(?::text[], ?::text[], ?::bigint[]) as p (device, geofence, since)
on conflict (shard_key, device, geofence) do update set since = excluded.since
