select day, stream, device from device_day where shard_key = $1 and day = any ($2) and own order by day, stream
