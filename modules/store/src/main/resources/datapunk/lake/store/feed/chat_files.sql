-- The visible items that only a key for chats may read, with their kinds.
with streams as materialized (
    select id, kind from stream where shard_key = $1 and kind not in ('media', 'chat', 'call')
)
select f.id, (select kind from streams s where s.id = f.stream)
from (select stream, t, id from chat_file
      where shard_key = $1 and stream = any (array(select id from streams)) and not elsewhere
      union
      select * from importing_chat_files($1, array(select kind from streams))) f
cross join lateral item_shown($1, f.stream, f.t, f.id) shown
