select coalesce(jsonb_agg(g order by n), '[]')::text
from import i cross join jsonb_array_elements(i.given) with ordinality as e(g, n)
where i.shard_key = ? and i.id = ? and original_key(g) <> all (i.dropped)
