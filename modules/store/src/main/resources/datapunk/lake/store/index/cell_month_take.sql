delete from cell_month c using unnest('{%s}'::int[], '{%s}'::int[]) k(tile, month)
where c.shard_key = %d and c.stream = %d and c.tile = k.tile and c.month = k.month
returning c.tile, c.month, c.at, c.n, c.locality
