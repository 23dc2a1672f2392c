select coalesce(sum(fixes), 0) from device_day where shard_key = ? and day >= ? and day < ? and (own or fills)
