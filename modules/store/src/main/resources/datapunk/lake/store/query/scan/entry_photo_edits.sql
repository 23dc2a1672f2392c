-- The corrections of photos, oldest first: the item, the clock time in milliseconds, and the position.
select stored, item, (extract(epoch from (value ->> 'local_time')::timestamp) * 1000)::bigint,
       coalesce((value ->> 'lon')::float8, 0), coalesce((value ->> 'lat')::float8, 0)
from photo_edits($1)
order by number
