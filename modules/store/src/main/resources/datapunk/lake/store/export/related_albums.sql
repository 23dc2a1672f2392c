-- The records of some albums, and the lists of iCloud Photos that have one of some names.
select distinct mail_millis(i.t), i.id
from stream s join item i on i.shard_key = s.shard_key and i.stream = s.id
where s.shard_key = ? and s.kind = 'memory' and s.feed in ('google.photos', 'icloud.photos')
  and (i.attributes ->> 'folder' = any (?::text[])
       or i.attributes ->> 'list' <> 'hidden' and jsonb_exists_any(i.attributes -> 'fileNames', ?::text[]))
