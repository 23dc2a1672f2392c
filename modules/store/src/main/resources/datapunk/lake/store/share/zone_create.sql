insert into privacy_zone (shard_key, name, lon, lat, radius, home, enabled)
select $1, $2, $3, $4, $5, false, $6
where (select count(*) from privacy_zone where shard_key = $1 and not home) < $7::int
returning id
