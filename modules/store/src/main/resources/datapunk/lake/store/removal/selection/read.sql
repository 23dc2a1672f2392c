-- One selection, or else those that have had an action. What the user has also hidden singly does not count as hidden by it.
select s.*, (select coalesce(sum(weight), 0) from removal_hold h
             where h.holder = s.id::text and h.shard_key = a.shard
               and h.entry not in (select entry from removal_hold where holder = 'user' and shard_key = a.shard)) as hidden
from (values (?::int, ?::uuid)) a(shard, id)
join selection s on s.shard_key = a.shard and (s.id = a.id or a.id is null and s.action is not null)
order by s.updated desc
