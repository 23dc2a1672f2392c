-- Whether an import re-reads one whose chats were removed with their attachments, and leaves chats out again.
select from import i join import o on o.shard_key = i.shard_key and o.id = i.replaces
where i.shard_key = ? and i.id = ? and o.without_attachments and 'chat' = any (i.without)
