-- As in the query for the visits to a place.
select s.t_end from (select shard_key, lon, lat from stay where shard_key = %d limit 1) sample,
    lateral (select t_end from stay where shard_key = sample.shard_key and lon = sample.lon and lat = sample.lat offset 0) s
