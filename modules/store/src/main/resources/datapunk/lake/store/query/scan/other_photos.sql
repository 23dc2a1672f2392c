-- The photos of some periods ($2 to $3, milliseconds), by quarter of an hour and square of a hundredth of a degree:
-- their local day if it is known, a time, a position if they have their own, and their number.
select p.day, min(p.t), min(p.lon) filter (where not p.inferred), min(p.lat) filter (where not p.inferred), count(*)::int
from unnest($2::bigint[], $3::bigint[]) g(first, beyond)
cross join lateral (select * from photo p where p.shard_key = $1 and p.stored >= g.first and p.stored < g.beyond offset 0) p
where p.type not like 'audio/%'
group by p.day, floor(p.t / 900000::float8), p.inferred, p.lon / 100000, p.lat / 100000
order by 2, 3, 4
