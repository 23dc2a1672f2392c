update device_day
set metres = ?, fixes = ?, t_last = ?, lon_last = ?, lat_last = ?
where shard_key = ? and day = ? and stream = ? and device = ?
