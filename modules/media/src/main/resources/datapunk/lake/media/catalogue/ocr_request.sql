-- Asks for the recognition of all pages of a document ($2, $3, $4).
update document_text d set requested = true, languages = case when languages = 'unavailable' then '' else languages end
where (d.shard_key, d.item, d.t, d.number) = ($1, $2, $3::text::timestamptz, $4)
