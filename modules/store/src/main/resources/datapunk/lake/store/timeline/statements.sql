-- The stays and moves that sources state about a time; of several payloads under one key the one that states most.
select distinct on (i.t, i.id)
       i.id, s.id, s.kind, i.t, i.t_end,
       round(ST_X(ST_PointOnSurface(i.geom)) * 1e7)::int, round(ST_Y(ST_PointOnSurface(i.geom)) * 1e7)::int,
       case when i.attributes #>> '{visit,hierarchyLevel}' ~ '^\d$' then (i.attributes #>> '{visit,hierarchyLevel}')::int
            when i.parent is null then 0 else 1 end,
       coalesce(i.attributes ->> 'activityType', i.attributes #>> '{activity,topCandidate,type}', ''),
       coalesce(i.title, i.attributes #>> '{location,name}', i.attributes #>> '{visit,topCandidate,name}'),
       i.attributes #>> '{location,address}'
from item i
join stream s on s.shard_key = i.shard_key and s.id = i.stream
where i.shard_key = ? and s.kind in ('stay', 'move') and i.t >= ? and i.t < ? and i.t_end > i.t
  and (i.geom is not null or s.kind = 'move')
  and (s.shard_key, s.id) not in (select shard_key, id from stream_of_others)
order by i.t, i.id, i.stated desc, i.payload desc
