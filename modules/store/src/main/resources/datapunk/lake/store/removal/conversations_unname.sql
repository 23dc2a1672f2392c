-- The marks of the messages of some conversations lose their title; see ChatContext.isEmptied.
update removed_item set context = context || '{"title": "", "emptied": true}'
where shard_key = ? and not conversation and deleted and context ->> 'parent' = any (?::uuid[]::text[])
