select preview from document_text d
where (d.shard_key, d.item, d.t, d.number) = ($1, $2, $3::text::timestamptz, $4) and preview is not null
