select id, name, lon, lat, radius, home, enabled from privacy_zone where shard_key = $1 order by created, id
