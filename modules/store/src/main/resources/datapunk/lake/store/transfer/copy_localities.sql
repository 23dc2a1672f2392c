-- The condition for the localities of one account. Those of points that are not in the map index yet cannot be listed.
id in (select unnest(locality) from cell_month where shard_key = %1$s
       union select locality from event where shard_key = %1$s)
or exists (select from pending where shard_key = %1$s)
