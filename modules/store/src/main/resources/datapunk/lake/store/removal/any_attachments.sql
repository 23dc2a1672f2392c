select from (values (?::int)) a(shard)
where exists (select from removed_item where shard_key = shard and attachments and deleted)
   or exists (select from import where shard_key = shard and without_attachments)
