select distinct l.reading_id from import_file l
where l.shard_key = ? and l.import_id = any (?)
  and not exists (
      select 1 from import_file o
      where o.shard_key = l.shard_key and o.reading_id = l.reading_id and o.import_id <> all (?) and o.status not in ('undone', 'replaced'))
