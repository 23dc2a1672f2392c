-- The days of photos and emails that changed since removed items were last looked for, with the current generation.
select g.gen, d.stream::int, d.day
from generation g
join day_change d on d.shard_key = g.shard_key
where g.shard_key = $1 and d.gen > coalesce((select gen from media_state where shard_key = $1), 0)
  and d.stream = any (array(select id from stream where shard_key = $1 and feed in ('media', 'mail')))
