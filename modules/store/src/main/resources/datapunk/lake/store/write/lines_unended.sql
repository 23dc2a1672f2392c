-- The lines that an import leaves open although their content has a complete reading, which stays. Locks their readings.
select l.ordinal, r.id
from import_file l
join reading r on r.shard_key = l.shard_key and r.id = l.reading_id and not r.complete
where l.shard_key = ? and l.import_id = ? and l.status = 'running'
  and exists (select from reading o where o.shard_key = r.shard_key and o.content = r.content and o.complete and o.without <@ r.without)
  and not exists (select from import_file o
                  where o.shard_key = l.shard_key and o.reading_id = r.id and o.import_id <> l.import_id and o.status = 'running')
order by r.id
for no key update of r
