select s.id, s.kind, c.day
from stream s
join day_change c on c.shard_key = s.shard_key and c.stream = s.id
where s.shard_key = ? and s.feed = ?
