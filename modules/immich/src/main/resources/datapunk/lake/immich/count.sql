with s as (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media')
select count(*)
from (select id from stored_item where shard_key = $1 and stream = (select id from s)
      union
      select id from removed_item where shard_key = $1 and stream = (select id from s) and deleted) known
