-- The lines of an uploaded import that have deleted items, for which the empty period stands, and whether the user has
-- kept the originals of all these items.
with choices as materialized (
    select reading, bool_and(keeps_originals) as keeps
    from removed_item, unnest(readings) reading
    where shard_key = ? and deleted
    group by reading
)
select f.ordinal, coalesce(c.keeps, false)
from import i
join import_file f on f.shard_key = i.shard_key and f.import_id = i.id
join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
left join choices c on c.reading = r.id
where i.shard_key = ? and i.id = ? and i.keep and i.given @> '[{"kept": true}]'
  and r.deleted_periods <> '{}' and 'empty'::int8range = any (r.deleted_periods)
  and not (r.is_final and i.replaces is not null)
