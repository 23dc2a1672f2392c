-- After a period was deleted. If it had a device's newest point, it is no longer known where the device is.
with asked (shard, begins, ends) as (values (?::int, ?::bigint, ?::bigint)), unknown as (
    select device from journal, asked where shard_key = shard
    group by device, begins, ends
    having max(newest) >= begins and max(newest) < ends
), removed as (
    delete from geofence_presence using asked where shard_key = shard and device in (table unknown)
)
update geofence_presence set since = null
from asked
where shard_key = shard and since >= begins and since < ends and device not in (table unknown)
