select clear_excerpts(shard) from (values (?::int)) a(shard)
where exists (select from quarantine where shard_key = shard and fragment <> '')
