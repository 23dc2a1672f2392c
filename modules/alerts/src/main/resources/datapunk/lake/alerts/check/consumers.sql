-- Each consumer: the generation that it has processed, the newest one, and whether it may be waiting for an import.
select c.shard_key, c.name,
       case when c.name = 'map'
            then coalesce((select min(p.gen) - 1 from pending p where p.shard_key = c.shard_key), d.gen)
            else c.gen end,
       case when c.name = 'map'
            then coalesce((select max(p.gen) from pending p where p.shard_key = c.shard_key), d.gen)
            else d.gen end,
       exists (select from import i
               where i.shard_key = c.shard_key and i.status in ('queued', 'running', 'waiting') and not i.paused)
from consumer c
cross join lateral (select coalesce(max(gen), 0) as gen from day_change where shard_key = c.shard_key) d
where c.shard_key not in (select shard_key from account where fence is not null)
