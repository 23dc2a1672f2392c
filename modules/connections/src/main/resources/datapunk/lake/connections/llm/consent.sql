select model_id, kinds from llm_consent where shard_key = ?
