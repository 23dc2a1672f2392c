-- The next documents whose name has not been searched for a date, also hidden ones. At most $2.
select d.item, d.number,
       coalesce((select case when d.number = 0 then i.title else i.attributes -> 'attachments' -> d.number - 1 ->> 'name' end
                 from stored_item i
                 where i.shard_key = $1 and i.stream = d.stream and i.t = '-infinity' and i.id = d.item limit 1), '') as name
from document_text d
where d.shard_key = $1 and d.name_due and d.t = '-infinity' and d.type <> 'SCREENSHOT'
limit $2::int
