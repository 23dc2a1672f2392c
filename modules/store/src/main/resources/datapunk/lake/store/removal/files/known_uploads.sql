-- The uploads of an import that were removed before, because they held nothing but items that are still deleted.
select original_key(g)
from import i cross join jsonb_array_elements(i.given) g
where i.shard_key = ? and i.id = ?
intersect
select unnest(uploads) from removed_item where shard_key = ? and deleted
