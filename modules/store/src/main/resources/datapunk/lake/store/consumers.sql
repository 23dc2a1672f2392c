-- Each consumer: how often it has failed since it last succeeded, and whether anything committed is not processed yet.
select c.name, sum(c.failures),
       bool_or(case when c.name = 'map' then exists (select from pending p where p.shard_key = c.shard_key)
                    else coalesce((select max(d.gen) from day_change d where d.shard_key = c.shard_key) > c.gen, false) end),
       (select coalesce(sum(t.changed_days), 0) from timeline t where t.renewed > now() - interval '30 days'),
       (select count(*) from way_tile_job)
from consumer c
where c.shard_key not in (select shard_key from account where fence is not null)
group by c.name
order by c.name
