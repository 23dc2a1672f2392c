select count(*)
from (values (?::int, ?::uuid[])) a(shard, ids), unnest(a.ids) w(id)
where exists (select from chat_file f where f.shard_key = a.shard and f.id = w.id offset 0)
