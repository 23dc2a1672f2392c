-- Owners with a consumer that is behind or of an earlier version, whose days are to be worked out again, or of whose undone
-- imports names are left, though none of their imports runs or waits.
select p.shard_key
from (select g.shard_key
      from generation g
      cross join unnest(?::text[], ?::int[]) n(name, version)
      left join consumer c on c.shard_key = g.shard_key and c.name = n.name
      where (c.retry is null or c.retry < now())
        and case when n.name = 'map' then exists (select from pending p where p.shard_key = g.shard_key)
                 else c.version < n.version or (select max(d.gen) from day_change d where d.shard_key = g.shard_key) > coalesce(c.gen, 0) end
      union
      select t.shard_key
      from timeline t
      join consumer c on c.shard_key = t.shard_key and c.name = 'timeline'
      where t.due < now() and (c.retry is null or c.retry < now())
      union
      select shard_key from stream s
      where not exists (select from block b where b.shard_key = s.shard_key)
        and not exists (select from item_day d where d.shard_key = s.shard_key)
        and not exists (select from series d where d.shard_key = s.shard_key)) p
where not exists (
    select from import i where i.shard_key = p.shard_key and i.status in ('queued', 'running', 'waiting') and not i.paused)
  and p.shard_key not in (select shard_key from account where fence is not null)
