-- Tries the documents in some states ($2) again, if they have a file. This includes those that OCR could not open, and those whose
-- outdated text could not be replaced. One that has some text becomes outdated instead of pending, and so cannot lose it.
update document_text d
set state = case when state = any ($2::text[]) and type <> 'SCREENSHOT' and coalesce(text, '') !~ '\S' then 'PENDING' else state end,
    languages = case when state = any ($2) or languages = 'unavailable' then '' else languages end,
    extraction = case when state = any ($2) or extraction = 'POSTPONED' then 'OUTDATED' else extraction end
where shard_key = $1 and (state = any ($2) or languages = 'unavailable' or extraction = 'POSTPONED')
  and exists (select from media_file f where f.shard_key = $1 and f.item = d.item and f.packing <> 'packed' offset 0)
