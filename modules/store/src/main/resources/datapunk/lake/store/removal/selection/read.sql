-- One selection, or else those that have had an action.
select s.*
from (values (?::int, ?::uuid)) a(shard, id)
join selection s on s.shard_key = a.shard and (s.id = a.id or a.id is null and s.action is not null)
order by s.updated desc
