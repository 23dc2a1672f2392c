-- As in the query for the items of a day.
select i.id from (select shard_key, stream, t from item where isfinite(t) and shard_key = %d limit 1) sample,
    lateral (select id from item
             where shard_key = sample.shard_key and stream = sample.stream and t >= sample.t and t < sample.t + interval '1 day'
             offset 0) i
