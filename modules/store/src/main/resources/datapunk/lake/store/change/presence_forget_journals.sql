-- After daily logs were deleted. Unless the device has a later one, it is no longer known where it is,
-- and the family must not see its position of an earlier day.
with asked (shard, sender, log_day) as (values (?::int, ?::text, ?::date)), later as (
    select from journal, asked where shard_key = shard and device = sender and day > log_day
), removed as (
    delete from geofence_presence using asked where shard_key = shard and device = sender and not exists (table later)
), uncovered as (
    update family_member set earliest = extract(epoch from now()) * 1000
    from asked
    where shard_key = shard and coalesce(device, sender) = sender and log_day is not null and not exists (table later)
      and exists (select from live_device where shard_key = shard and id = sender and own)
)
update geofence_presence set since = null
from asked
where shard_key = shard and device = sender and exists (table later)
  and since < (log_day - date '1970-01-01' + 2) * 86400000::bigint
