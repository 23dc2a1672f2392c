-- The photos of each map cell: the newest one with a file, their number and their bounds. $18: bits of a cell to drop;
-- $19: limit.
, clusters as (
    select p.cell >> $18::int as area, count(*) as size, min(p.lon) as west, min(p.lat) as south, max(p.lon) as east,
           max(p.lat) as north,
           coalesce(max(p.stored) filter (where p.file_id is not null and p.stored < 9223372036854775807), max(p.stored)) as newest
    from shown p
    where p.lat is not null
    group by 1
    order by 2 desc, 1
    limit $19::int
)
select %1$s, c.size, c.west, c.south, c.east, c.north
from clusters c
cross join lateral (
    select * from shown p
    where p.stored = c.newest and p.cell >> $18 = c.area and p.lat between c.south and c.north
    order by p.file_id is null, p.id
    limit 1
) p
order by c.size desc, c.area
