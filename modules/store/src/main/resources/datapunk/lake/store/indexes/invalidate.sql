-- Logs that everything has changed, because cached results may come from a damaged index.
with raised as (update generation set gen = gen + 1 where shard_key = ? returning shard_key, gen),
     logged as (insert into change (shard_key, gen, everything, days, cells)
                select shard_key, gen, true, '{}', '{}' from raised)
select gen, case when ? then pg_notify('lake_change', shard_key || ':' || gen) end from raised
