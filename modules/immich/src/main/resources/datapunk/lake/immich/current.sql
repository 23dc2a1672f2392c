select mail_millis(t), id
from item
where shard_key = $1 and (id = $2::uuid or attributes -> 'stacked' ? $2::uuid::text)
  and stream = (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media')
  and not exists (select from removed_item r where r.shard_key = $1 and r.id = $2)
limit 1
