select (select coalesce(sum(n), 0) from block where shard_key = $1) as points,
       (select coalesce(sum(keys), 0) from series where shard_key = $1) as measurements,
       (select coalesce(sum(keys), 0) from item_day where shard_key = $1)
           + (select count(distinct (stream, t, id)) from hidden_item where shard_key = $1) as items,
       (select count(*) from correction where shard_key = $1) as edits,
       (select count(*) from import where shard_key = $1) as imports,
       (select count(*) from live_device where shard_key = $1 and not removed) as devices
