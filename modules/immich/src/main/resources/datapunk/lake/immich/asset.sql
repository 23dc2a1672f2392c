select (attributes ->> 'assetId')::uuid, coalesce(title, ''), attributes ->> 'type',
       coalesce((attributes ->> 'bytes')::bigint, 0), attributes ? 'positionDeleted'
from item_shown($1, (select id::int from stream where shard_key = $1 and feed = 'immich' and kind = 'media'), mail_time($2), $3)
