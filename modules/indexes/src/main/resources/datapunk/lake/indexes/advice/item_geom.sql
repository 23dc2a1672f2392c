-- As in the query for the items in an area.
select i.id from (select shard_key, geom from item where geom is not null and shard_key = %d limit 1) sample,
    lateral (select id from item where shard_key = sample.shard_key and geom && sample.geom offset 0) i
