-- Sets the role of some devices and days; -1 means that the device is not used.
update device_day d
set own = o.role = 0, fills = o.role > 0, role = greatest(o.role, 0)
from unnest(?::int[], ?::bigint[], ?::bigint[], ?::int[]) o(day, stream, device, role)
where d.shard_key = ? and d.day = o.day and d.stream = o.stream and d.device = o.device
