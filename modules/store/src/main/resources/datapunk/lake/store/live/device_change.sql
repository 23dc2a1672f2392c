-- Answers its gateway, and whether days are told differently now.
update live_device d set name = ?, own = ?, forwards = ?, friends = ?, settings = ?::jsonb
from live_device before
where d.shard_key = ? and d.id = ? and not d.removed and before.shard_key = d.shard_key and before.id = d.id
returning d.gateway, (d.name, d.own) <> (before.name, before.own)
