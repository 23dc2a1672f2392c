-- The contents with media of an import ($2), and the options with which they were read.
-- A single document has the name under which its bytes were read, which may be that in another import.
select f.path, f.format, coalesce(r.options, '{}'),
       array(select distinct o.path from import_file o
             where f.format = 'document' and f.path not like '%/%'
               and o.shard_key = $1 and o.reading_id = f.reading_id and o.path <> f.path)
from import_file f
left join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
where f.shard_key = $1 and f.import_id = $2
  and (f.format in ('photo', 'video', 'sound', 'mbox', 'eml', 'outlook-pst', 'outlook-msg', 'evernote', 'lake-originals')
       or f.format = 'document' and f.reading_id in (select document_readings($1, array[$2::uuid])))
  and (f.left_out = 0 or f.stored + f.duplicate + f.superseded > 0)
