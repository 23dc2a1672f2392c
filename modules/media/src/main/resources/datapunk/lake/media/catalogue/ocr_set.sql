insert into ocr_setting (shard_key, enabled, languages) values ($1, $2, $3)
on conflict (shard_key) do update set enabled = excluded.enabled, languages = excluded.languages
