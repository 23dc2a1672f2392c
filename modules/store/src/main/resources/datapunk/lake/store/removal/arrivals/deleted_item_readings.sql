-- Notes that a reading has these deleted items, so that its upload can be dropped later.
update removed_item set readings = readings || a.reading
from (values (?::int, ?::uuid[], ?::uuid)) a(shard, ids, reading)
where shard_key = a.shard and id = any (a.ids) and deleted and a.reading <> all (readings)
