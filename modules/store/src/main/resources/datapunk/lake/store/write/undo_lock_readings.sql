select r.id from reading r
where r.shard_key = ?
  and r.id in (select l.reading_id from import_file l where l.shard_key = r.shard_key and l.import_id = any (?))
order by r.id
for update of r
