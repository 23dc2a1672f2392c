-- The senders behind a live device have its name; if several name themselves, each has its own beside it.
update device d
set label = l.name || case when d.sender <> '' and l.named > 1 then ' (' || d.sender || ')' else '' end
from (select l.shard_key, l.id, l.name, count(*) filter (where s.sender <> '') as named
      from live_device l
      join device s on s.shard_key = l.shard_key and s.live = l.id
      where l.shard_key = ? and l.id = ?
      group by l.shard_key, l.id) l
where d.shard_key = l.shard_key and d.live = l.id
