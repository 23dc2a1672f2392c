-- A page ($5 rows) of the photos after a key ($2, $3) and before a time ($4).
select stored, id, taken, wall_clock, position_deleted, recorded_zone, t, floating, day, zone, lon, lat, inferred, place
from photo
where shard_key = $1 and stored >= $2 and (stored, id) > ($2, $3) and stored < $4
order by stored, id
limit $5
