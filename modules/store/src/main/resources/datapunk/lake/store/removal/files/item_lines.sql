-- The lines of an uploaded import that have deleted items, for which the empty period stands.
select f.ordinal
from import i
join import_file f on f.shard_key = i.shard_key and f.import_id = i.id
join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
where i.shard_key = ? and i.id = ? and i.keep and i.given @> '[{"kept": true}]'
  and r.deleted_periods <> '{}' and 'empty'::int8range = any (r.deleted_periods)
