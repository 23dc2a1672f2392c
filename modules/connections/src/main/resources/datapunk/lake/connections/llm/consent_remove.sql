delete from llm_consent where shard_key = ?
