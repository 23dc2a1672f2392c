-- A life of up to 250 stays needs no stored tiles.
insert into way_tile_job (shard_key, due)
select shard_key, clock_timestamp() + make_interval(secs => ?) from stay where shard_key = ? offset 250 limit 1
