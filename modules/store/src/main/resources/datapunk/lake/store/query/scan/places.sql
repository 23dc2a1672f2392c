select lon, lat, visits, minutes, t_first, t_last, name, named, address, street, category
from place
where shard_key = $1
order by minutes desc, lon, lat
