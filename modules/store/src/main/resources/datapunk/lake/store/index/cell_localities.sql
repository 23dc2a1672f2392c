select (c.tile::bigint << 8) | (u.at >> 5) as cell, max(u.locality)
from cell_month c
cross join lateral unnest(c.at, c.locality) u(at, locality)
where c.shard_key = %d and u.at is not null and u.locality in (select id from locality)
group by 1
order by 1
