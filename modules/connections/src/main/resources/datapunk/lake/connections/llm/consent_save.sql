insert into llm_consent (shard_key, model_id, kinds)
values (?, ?, string_to_array(?, ','))
on conflict (shard_key) do update set model_id = excluded.model_id, kinds = excluded.kinds
