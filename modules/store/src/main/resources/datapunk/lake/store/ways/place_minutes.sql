-- The places with most time are enough to identify the towns. Minutes keep only their four highest bits, so that a
-- stay that goes on rarely changes the route map.
select lon, lat, minutes >> dropped << dropped as rounded
from place, greatest(0, floor(ln(greatest(minutes, 1)::float8) / ln(2::float8))::int - 3) dropped
where shard_key = $1
order by rounded desc, lon, lat
limit 1000
