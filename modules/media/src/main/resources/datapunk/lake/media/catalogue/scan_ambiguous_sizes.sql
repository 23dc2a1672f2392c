-- The sizes of the photos, videos and sounds that only their checksum tells apart from another, even a deleted one.
select distinct i.bytes
from (select content_hash(attributes, 0) as family from item
      where shard_key::bigint = $1::int and media is not null and content_hash(attributes, 0) <> id
      union
      select family from removed_item where shard_key = $1 and kind = 'media' and family <> id) f
cross join lateral (
    select attributes ->> 'bytes' as bytes from stored_item
    where shard_key::bigint = $1 and attributes ? 'content hashes' and content_hash(attributes, 0) = f.family
    limit 1) i
where i.bytes is not null
