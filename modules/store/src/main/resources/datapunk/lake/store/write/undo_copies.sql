-- Has media read from their paths again if the last import with their copy was undone, and another has them in place.
-- Only a source that was found at its path has a time.
update media_source s set origin = 'path', key = ''
from import undone cross join jsonb_path_query(undone.given, '$[*] ? (exists(@.from))') copied
where undone.shard_key = ? and undone.id = any (?)
  and s.shard_key = undone.shard_key and s.key = original_key(copied) and s.key <> '' and s.origin = 'upload' and s.modified <> 0
  and not exists (
      select from import i cross join jsonb_array_elements(i.given) g
      where i.shard_key = s.shard_key and i.given @> '[{"kept": true}]' and i.status <> 'undone' and original_key(g) = s.key)
  and exists (
      select from import i
      where i.shard_key = s.shard_key and i.status <> 'undone'
        and i.given @> jsonb_build_array(jsonb_build_object('path', s.path)))
