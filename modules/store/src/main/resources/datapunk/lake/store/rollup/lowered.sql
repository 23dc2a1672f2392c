select s.feed, o.start, o.length, o.device, o.value
from stream s
left join lowered_total o on o.shard_key = s.shard_key and o.stream = s.id and o.day = any (?::int[])
where s.shard_key = ? and s.id = ?
