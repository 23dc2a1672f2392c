-- The overview of the timeline, and whether one is still to be expected.
select (select t.overview from timeline t where t.shard_key = $1), exists (select from block where shard_key = $1)
