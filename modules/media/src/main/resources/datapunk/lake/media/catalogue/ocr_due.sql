-- The next files with pages that were not recognised in some languages ($2). A request covers up to $3 pages, and comes
-- first. Then come the documents that are not ready.
select item, mail_millis(t) as millis, number, requested from document_text d
where d.shard_key = $1 and d.state <> 'PENDING' and d.languages <> 'unavailable'
  and not document_outdated(d.extraction, d.type, d.state)
  and (requested or exists (select from ocr_setting s where s.shard_key = $1 and s.enabled))
  and (scanned <> '{}' and (languages <> $2 or recognised < cardinality(scanned))
       or requested and cardinality(scanned) < least(pages, $3::int))
  and exists (select from item_shown($1, d.stream, d.t, d.item))
  and exists (select from media_file f where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0)
order by not requested, type = 'SCREENSHOT', state = 'READY', t desc
limit 20
