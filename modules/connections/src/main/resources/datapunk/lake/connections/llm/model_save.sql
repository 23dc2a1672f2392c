insert into llm_model (shard_key, id, url, model, context_tokens, sealed_key)
values (?, ?, ?, ?, ?, ?)
on conflict (shard_key) do update
set id = excluded.id, url = excluded.url, model = excluded.model, context_tokens = excluded.context_tokens,
    sealed_key = excluded.sealed_key
