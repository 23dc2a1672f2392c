-- The days of a period ($2 to $3, milliseconds) on which photos have a position of their own, or have lost one.
select distinct photo_day(stored)
from photo
where shard_key = $1 and stored >= $2 and stored < $3 and (lon is not null and not inferred or position_deleted)
