select enabled, last, removals from embedding_state where shard_key = $1
