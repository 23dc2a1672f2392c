-- Imports from which kinds are removed: one, or all. running: whether it may still write.
select id, status in ('queued', 'running', 'waiting') as running
from import, (values (?::int, ?::uuid)) a(shard, meant)
where shard_key = a.shard and (a.meant is null or id in (select import_family(a.shard, a.meant)))
  and status not in ('undone', 'replaced')
order by id
for update of import
