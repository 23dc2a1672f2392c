-- The names by which the lists of iCloud Photos refer to some items.
select distinct i.attributes ->> 'fileName'
from stream s join item i on i.shard_key = s.shard_key and i.stream = s.id
where s.shard_key = ? and s.kind = 'media' and s.feed = 'icloud.photos' and i.attributes ->> 'fileName' is not null
  and i.id in (select unnest(?::uuid[]))
