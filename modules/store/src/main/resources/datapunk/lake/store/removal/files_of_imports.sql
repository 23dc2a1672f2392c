-- The IDs of the chat files of one import, or of all.
select distinct c.id
from (values (?::int, ?::uuid)) a(shard, id)
join chat_file_source c on c.shard_key = a.shard and c.name <> no_attachment_key()
where a.id is null or c.content in (select content from import_file where shard_key = a.shard and import_id = a.id)
