-- Adds readings to some deleted entries, and returns all that they have.
with updated as (
    update removed_item set readings = array(select distinct unnest(readings || ?::uuid[]))
    where shard_key = ? and entry = any (?::text[])
    returning readings
)
select distinct unnest(readings) from updated
