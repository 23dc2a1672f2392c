-- The geofences with the IDs $2, or all; with their shapes if $3.
with occupied as materialized (
    select p.geofence, json_agg(json_build_array(d.id, d.name, d.own, p.since) order by d.created, d.id) as inside
    from geofence_presence p
    join live_device d on d.shard_key = p.shard_key and d.id = p.device and not d.removed
    where p.shard_key = $1
    group by p.geofence
)
select id, name, case when $3::boolean then st_asewkb(shape, 'XDR') end as shape, radius, west, south, east, north,
       created, coalesce(inside, '[]') as inside
from geofence g
left join occupied o on o.geofence = g.id
where shard_key = $1 and ($2::text[] is null or id = any ($2))
order by lower(name), id
