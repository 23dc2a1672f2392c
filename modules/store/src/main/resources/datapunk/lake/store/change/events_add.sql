with asked (shard, ring, dropped) as not materialized (
    values (?::int, ?::int, ?::bigint)
), fresh as (
    select * from json_populate_recordset(null::event, ?::json)
), gone as (
    delete from event using asked where shard_key = shard and slot between ring and dropped
)
insert into event
select * from fresh
union all
select id, id, shard_key, type, device, received, time, locality, lon, lat, accuracy, altitude, speed, course, battery,
       import_id, first_day, end_day, days, geofence
from event, asked
where shard_key = shard and slot = any (array(select slot from fresh)) and id > dropped
on conflict (shard_key, slot) do update
set (slot, id, shard_key, type, device, received, time, locality, lon, lat, accuracy, altitude, speed, course, battery,
     import_id, first_day, end_day, days, geofence) = row (excluded.*)
