-- The stays, moves and workouts that sources report about a period, and long moves that reach into it; of several
-- payloads under one key the one that states most. Google's routes are paths that belong to a move.
with asked as (
    select ?::int as shard_key, ?::timestamptz as t_from, ?::timestamptz as t_to
), streams as (
    select s.* from stream s join asked a using (shard_key)
    where s.kind in ('stay', 'move', 'workout') and (s.shard_key, s.id) not in (select shard_key, id from stream_of_others)
), found as (
    select i.*, s.kind, s.feed
    from asked a cross join streams s
    cross join lateral (
        select * from item i
        where i.shard_key = a.shard_key and i.stream = s.id and i.t >= a.t_from and i.t < a.t_to offset 0) i
    union all
    select i.*, s.kind, s.feed
    from asked a
    cross join lateral (
        select * from item i
        where i.shard_key = a.shard_key and i.t_end > a.t_from
          and i.t_end - coalesce(i.t_start, i.t) > interval '24 hours' offset 0) i
    join streams s on s.id = i.stream and s.kind <> 'stay'
    where i.t < a.t_from and i.t > '-infinity'
)
select distinct on (i.t, i.id)
       i.id, i.stream, i.kind, i.t, i.t_end,
       case when i.kind = 'stay' then round(ST_X(ST_PointOnSurface(i.geom)) * 1e7)::int end,
       case when i.kind = 'stay' then round(ST_Y(ST_PointOnSurface(i.geom)) * 1e7)::int end,
       case when i.attributes #>> '{visit,hierarchyLevel}' ~ '^\d$' then (i.attributes #>> '{visit,hierarchyLevel}')::int
            when i.parent is null then 0 else 1 end,
       case when i.kind = 'workout' then array_remove(array [i.title], null)
            when i.kind = 'move' then array_remove(array [
                i.attributes ->> 'activityType', i.attributes #>> '{activity,topCandidate,type}',
                i.attributes #>> '{activities,0,activityType}', i.attributes ->> 'mode_detail', i.attributes ->> 'mode',
                i.attributes ->> 'type', i.attributes ->> 'activity', i.attributes ->> 'activity_type',
                i.attributes ->> 'sport'], null) end,
       coalesce(i.title, i.attributes #>> '{location,name}', i.attributes #>> '{visit,topCandidate,name}'),
       i.attributes #>> '{location,address}',
       i.feed,
       coalesce(i.attributes ->> 'distance_m', i.attributes ->> 'distanceMeters',
                i.attributes #>> '{activity,distanceMeters}',
                case when i.feed = 'google.semantic' then i.attributes ->> 'distance' end),
       case when i.kind = 'move' and GeometryType(i.geom) = 'LINESTRING' then ST_AsBinary(i.geom, 'XDR') end,
       case when i.kind = 'move' and i.feed = 'google.semantic' then (
           select ST_AsBinary(p.geom, 'XDR')
           from item p
           where p.shard_key = i.shard_key and p.t = i.t and p.parent = i.id and GeometryType(p.geom) = 'LINESTRING'
             and p.stream = (select s.id from stream s join asked a using (shard_key)
                             where s.feed = 'google.semantic' and s.kind = 'path')
           order by ST_NPoints(p.geom) desc, p.payload desc
           limit 1) end
from found i
where i.t_end > i.t and (i.kind <> 'stay' or i.replaced_by is null and (i.geom is not null or i.feed = 'dawarich'))
order by i.t, i.id, i.stated desc, i.payload desc
