-- A file that a conversation of its archive has named is certain to be an attachment, also when that conversation has been
-- deleted from the archive since.
update chat_file_source c set certainty = 2
from (values (?::int, ?::uuid)) a(shard, id)
where c.shard_key = a.shard and c.certainty = 1 and c.conversations <> '{}'
  and c.content in (select content from import_file where shard_key = a.shard and import_id = a.id and strpos(path, '!/') > 0
                      and format <> 'lake-export')
