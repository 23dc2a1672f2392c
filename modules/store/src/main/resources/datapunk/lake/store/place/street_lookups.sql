-- The unnamed places, and whether their street has to be looked up in these maps ($2).
select lon, lat, street, street_maps = '' or (street = '' and street_maps <> $2)
from place
where shard_key = $1 and not named
