-- The records that name the devices of some days, as in devices.sql of the queries.
with asked as (
    select ?::int as shard, ?::int as first, ?::int as last
), named as materialized (
    select d.id as device, i.t, i.id
    from asked a
    join stream s on s.shard_key = a.shard and s.kind = 'device_state'
    join item i on i.shard_key = a.shard and i.stream = s.id and i.attributes ->> 'devicePrettyName' <> ''
    join device d on d.shard_key = a.shard and d.label = i.attributes ->> 'deviceTag'
)
select distinct mail_millis(t), id
from named n, asked a
where exists (select from block where shard_key = a.shard and day between a.first and a.last and device @> array[n.device])
   or exists (select from series where shard_key = a.shard and day between a.first and a.last and device @> array[n.device])
