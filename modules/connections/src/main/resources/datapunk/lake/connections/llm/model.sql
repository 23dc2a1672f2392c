select id, url, model, context_tokens, sealed_key from llm_model where shard_key = ?
