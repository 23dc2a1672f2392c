select from (values (?::int)) a(shard)
where exists (select from removed_item where shard_key = shard)
   or exists (select from correction where shard_key = shard and contents <> '{}')
