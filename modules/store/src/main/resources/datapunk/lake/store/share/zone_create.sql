insert into privacy_zone (shard_key, name, lon, lat, radius, home, enabled)
select $1, $2, $3, $4, $5, $8::boolean, $6
where (select count(*) from privacy_zone where shard_key = $1 and home = $8) < $7::int
returning id
