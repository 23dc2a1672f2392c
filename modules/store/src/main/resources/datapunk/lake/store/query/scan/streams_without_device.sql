-- The live streams that cannot hold a fix of a device.
select id from stream
where shard_key = $1 and starts_with(feed, 'live.')
  and feed is distinct from (select 'live.' || live from device where shard_key = $1 and id = $2)
