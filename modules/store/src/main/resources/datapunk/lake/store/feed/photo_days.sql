-- The photos of some days. $2: days; $3, $4: stored time and ID of the previous photo.
select d.n, d.day as utc_day, p.*
from unnest($2::int[]) with ordinality d(day, n)
cross join photo_times(d.day) t
cross join lateral (
    select * from photo p
    where p.shard_key = $1 and p.stored between greatest(t.first, $3::bigint) and t.last
      and (p.stored, p.id) > ($3, $4::uuid)
    order by p.stored, p.id
    limit 1000
) p
order by d.n, p.stored, p.id
limit 1000
