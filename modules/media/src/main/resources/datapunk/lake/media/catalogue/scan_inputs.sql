-- The files of an import ($2), from position $3 to $4.
select coalesce(g ->> 'from', g ->> 'path'), original_key(g), g ->> 'name'
from import i
cross join jsonb_path_query(i.given, '$[$first to $last]', jsonb_build_object('first', $3::int, 'last', $4::int)) g
where i.shard_key = $1 and i.id = $2
