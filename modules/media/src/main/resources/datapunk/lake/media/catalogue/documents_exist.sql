select from document_text where shard_key = $1 limit 1
