-- Stores a tile unless the routes have changed since job $2 began. A change waits for the lock before it deletes tiles.
insert into way_tile
select shard_key, $3, $4, $5, $6, $7 from way_tile_job where shard_key = $1 and id = $2 for share
on conflict (shard_key, z, x, y) do update set body = excluded.body, gzip = excluded.gzip
