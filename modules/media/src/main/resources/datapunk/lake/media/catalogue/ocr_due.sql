-- The next files with pages that were not recognised in some languages ($2). Documents without any text come first.
select item, mail_millis(t) as millis, number from document_text d
where d.shard_key = $1 and d.scanned <> '{}' and d.state <> 'PENDING' and d.languages <> 'unavailable'
  and exists (select from item_shown($1, d.stream, d.t, d.item))
  and exists (select from media_file f where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0)
  and (languages <> $2 or recognised < cardinality(scanned))
order by type = 'SCREENSHOT', state = 'READY', t desc
limit 20
