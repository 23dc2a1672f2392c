-- The names of the places of the stays right before and after a move s.
(select p.name
 from (select * from stay b where b.shard_key = s.shard_key and b.t_start < s.t_start order by b.t_start desc limit 1) b
 join place p on p.shard_key = b.shard_key and p.lon = b.lon and p.lat = b.lat
 where b.t_end = s.t_start),
(select p.name
 from stay a
 join place p on p.shard_key = a.shard_key and p.lon = a.lon and p.lat = a.lat
 where a.shard_key = s.shard_key and a.t_start = s.t_end)
