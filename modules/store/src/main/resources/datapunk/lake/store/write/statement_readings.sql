-- The tables that were read as bank statements, the newest first. The layout is empty for a table without a header.
select r.content, coalesce(substring(r.elements::text from '"#layout:(\w+)"'), ''), r.options
from reading r
where r.shard_key = ? and r.format in ('bank-csv', 'bank-xlsx') and r.complete
order by (select min(i.started)
          from import_file f join import i on i.shard_key = f.shard_key and i.id = f.import_id
          where f.shard_key = r.shard_key and f.reading_id = r.id) desc nulls last, r.id
