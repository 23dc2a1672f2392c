-- Has an import scanned again, unless its scan has already found all of these originals.
delete from media_scan m
where m.shard_key = ? and m.import_id = ? and exists (
    select from import i
    cross join jsonb_path_query(i.given, '$[*] ? (exists(@.from))') g
    where i.shard_key = m.shard_key and i.id = m.import_id and original_key(g) = any (?::text[])
      and (not m.complete or not exists (
          select from media_source s
          where s.shard_key = m.shard_key and s.key = original_key(g) and s.key <> '' and s.origin = 'upload')))
