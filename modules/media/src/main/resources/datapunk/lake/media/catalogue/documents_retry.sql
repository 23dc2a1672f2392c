-- Makes the documents in some states ($2) pending again, and those that OCR could not open, if they have a file.
update document_text d
set state = case when state = any ($2::text[]) and type <> 'SCREENSHOT' then 'PENDING' else state end, languages = ''
where shard_key = $1 and (state = any ($2) or languages = 'unavailable')
  and exists (select from media_file f where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0)
