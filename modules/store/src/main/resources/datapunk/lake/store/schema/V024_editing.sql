-- Runs of points that the timeline ignores, from the first point to the last. Derived data. The position, in 1e-7
-- degrees, is that of the first point.
create table outlier (
    shard_key int         not null,
    t_start   timestamptz not null,
    t_end     timestamptz not null,
    lon       int         not null,
    lat       int         not null,
    fixes     int         not null,
    reason    text        not null
);
create index outlier_time on outlier (shard_key, t_start);

-- A correction names a stay or move by one moment. The new algorithm may join that entry with its neighbours or split
-- it, so record the time it lies within while the old entries are still stored. A hidden or retimed stay is no longer
-- stored as it was, but it lay between its neighbours.
with spans as (
    select c.shard_key, c.id, m.t_start, m.t_end
    from correction c
    join move m on m.shard_key = c.shard_key and m.t_start <= c.at and m.t_end > c.at and m.corrected
    where c.value ->> 'kind' = 'set-mode'
    union all
    select c.shard_key, c.id,
           case when k.kind = 'move-stay' then s.t_start
                else coalesce((select b.t_end from stay b where b.shard_key = c.shard_key and b.t_end <= c.at
                               order by b.t_start desc limit 1), '-infinity') end,
           case when k.kind = 'move-stay' then s.t_end
                else coalesce((select min(a.t_start) from stay a where a.shard_key = c.shard_key and a.t_start > c.at),
                              'infinity') end
    from correction c
    cross join lateral (select c.value ->> 'kind' as kind) k
    left join stay s on s.shard_key = c.shard_key and s.t_start <= c.at and s.t_end > c.at
    where (k.kind = 'hide-stay' and s.t_start is null or k.kind in ('move-stay', 'retime-stay') and s.corrected)
      -- After a later change of times nearby, the stored stays are not those that the user saw.
      and not exists (
          select from correction l
          where l.shard_key = c.shard_key and l.number > c.number
            and l.value ->> 'kind' in ('retime-stay', 'merge-stays', 'split-stay', 'confirm-stay', 'delete')
            and l.at between c.at - interval '12 hours' and c.at + interval '12 hours')
)
update correction c
set value = c.value || jsonb_build_object('within', jsonb_build_object(
        'start', to_char(greatest(s.t_start, '1900-01-01Z') at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
        'end', to_char(least(s.t_end, '2100-12-31Z') at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')))
from spans s
where c.shard_key = s.shard_key and c.id = s.id and c.at >= '1900-01-01Z' and c.at < '2100-12-31Z';

-- A retimed stay is one that the user vouches for, also if the new algorithm does not detect it.
update correction c
set value = c.value || jsonb_build_object('place', jsonb_build_object('lon', s.lon / 1e7::float8, 'lat', s.lat / 1e7::float8))
from stay s
where c.value ->> 'kind' = 'retime-stay' and s.shard_key = c.shard_key and s.corrected
  and s.t_start <= c.at and s.t_end > c.at;

-- The new algorithm makes one place of a campus or a park, whose centre can be far from that of a named part. A name
-- may follow it, unless its place was minor beside a neighbour: the kiosk must not give its name to the home next door.
with near as (
    select c.shard_key, c.id, p.minutes,
           111195 * (point(p.lon / 1e7 * cosd(p.lat / 1e7), p.lat / 1e7)
                     <-> point((c.value ->> 'lon')::float8 * cosd(p.lat / 1e7), (c.value ->> 'lat')::float8)) as metres
    from correction c
    join place p on p.shard_key = c.shard_key and abs(p.lat / 1e7 - (c.value ->> 'lat')::float8) < 0.003
    where c.value ->> 'kind' = 'name-place'
), major as (
    select shard_key, id
    from near
    where metres <= 300
    group by shard_key, id
    having min(metres) <= 100 and 4::bigint * (array_agg(minutes order by metres))[1] >= max(minutes)
)
update correction c
set value = c.value || '{"radius": 300}'
from major m
where c.shard_key = m.shard_key and c.id = m.id;
