-- The sample's geofences go with its last import, unless the user has renamed them. No generated ID has two hyphens in a row.
with removed as (
    delete from geofence g
    using import i
    where i.shard_key = ? and i.id = ? and i.sample
      and not exists (select from import o where o.shard_key = i.shard_key and o.sample and o.status not in ('undone', 'replaced'))
      and g.shard_key = i.shard_key and g.id ~ '^sample-{2}' and g.name like '% (sample)'
    returning g.shard_key, g.id
)
delete from geofence_presence p using removed r where p.shard_key = r.shard_key and p.geofence = r.id
