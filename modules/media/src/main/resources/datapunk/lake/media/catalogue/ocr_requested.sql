select from document_text where shard_key = $1 and requested limit 1
