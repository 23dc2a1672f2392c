-- When some chat files ($2) were sent.
select c.stored, c.id, c.sent, c.wall_clock
from unnest($2::uuid[]) w(id)
cross join lateral (select * from chat_photo_time where shard_key = $1 and id = w.id offset 0) c
