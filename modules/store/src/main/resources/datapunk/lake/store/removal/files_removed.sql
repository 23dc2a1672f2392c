with asked as (
    select ?::int as shard, ?::uuid as id, ?::uuid[] as readings
), lacking as (
    update reading g set lacks_attachments = true from asked a where g.shard_key = a.shard and g.id = any (a.readings)
)
update import i set without_attachments = true
from asked a
where i.shard_key = a.shard and i.id = coalesce(a.id, i.id) and 'chat' = any (i.without)
