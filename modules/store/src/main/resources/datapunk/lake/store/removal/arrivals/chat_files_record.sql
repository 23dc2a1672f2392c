-- Imports without items are skipped.
select record_chat_files(a.shard, array[a.id])
from (values (?::int, ?::uuid)) a(shard, id)
where exists (
    select from import_file l
    where l.shard_key = a.shard and l.import_id = a.id and exists (
        select from support u
        where u.shard_key = a.shard and u.reading_id = l.reading_id and exists (
            select from item_day d where d.shard_key = a.shard and d.stream = u.stream and d.day = u.day offset 0)
        offset 0))
