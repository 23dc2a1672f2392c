-- The photos of some periods ($2 to $3, milliseconds), by UTC day and square of a twentieth of a degree: their local day
-- if it is known, the first and last time, the position of one if they have their own, and their number.
select p.day, min(p.t), max(p.t), min(array[p.lon, p.lat]) filter (where p.lon is not null and not p.inferred), count(*)::int
from unnest($2::bigint[], $3::bigint[]) g(first, beyond)
cross join lateral (
    select day, t, lon, lat, inferred from photo p
    where p.shard_key = $1 and p.stored >= g.first and p.stored < g.beyond and p.type not like 'audio/%'
    offset 0
) p
group by p.day, floor(p.t / 86400000::float8), p.inferred, p.lon / 500000, p.lat / 500000
order by 2, 4
