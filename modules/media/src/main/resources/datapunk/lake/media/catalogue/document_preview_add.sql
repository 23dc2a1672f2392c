update document_text d set preview = $5
where (d.shard_key, d.item, d.t, d.number) = ($1, $2, $3::text::timestamptz, $4)
