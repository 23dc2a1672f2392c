select count(*) from document_text d
where d.state = 'PENDING' and d.shard_key = $1 and exists (select from item_shown($1, d.stream, d.t, d.item))
