select distinct on (id) id, (attributes ->> 'assetId')::uuid
from stored_item
where shard_key = $1 and id > $2
  and stream = (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media')
order by id
limit 20000
