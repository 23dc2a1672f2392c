-- The imports that have ended and wait for a scan. $2: the places that this process can read.
select i.id, i.place
from import i
where i.shard_key = $1 and i.status in ('done', 'failed', 'cancelled') and i.place = any ($2::text[])
  and media_unscanned(i.shard_key, i.id)
order by i.started desc
