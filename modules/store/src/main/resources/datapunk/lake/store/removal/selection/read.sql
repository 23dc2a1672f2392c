-- One selection, or else those that have had an action. What the user has also hidden singly does not count as hidden by it.
-- That is not counted during an action, which reads its selection for every batch.
select s.*, (select coalesce(sum(weight), 0) from removal_hold h
             where s.status <> 'running' and h.holder = s.id::text and h.shard_key = a.shard
               and h.entry not in (select entry from removal_hold where holder = 'user' and shard_key = a.shard)) as hidden
from (values (?::int, ?::uuid)) a(shard, id)
join selection s on s.shard_key = a.shard and (s.id = a.id or a.id is null and s.action is not null)
order by s.updated desc
