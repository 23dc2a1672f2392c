delete from llm_model where shard_key = ?
