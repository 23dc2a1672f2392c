-- The photos and videos that have lost their position in a period.
select distinct s.feed in ('media', 'xmp'), coalesce(i.attributes ->> 'folder', ''), i.attributes ->> 'fileName'
from stream s
join stored_item i on i.shard_key = s.shard_key and i.stream = s.id
where s.shard_key = ? and s.kind = 'media' and i.t >= to_timestamp(? / 1000.0) and i.t < to_timestamp(? / 1000.0)
  and i.attributes @> '{"positionDeleted": true}' and i.attributes -> 'fileName' is not null
