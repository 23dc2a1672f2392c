-- Marks an uploaded original for removal in every import of the account that has it.
update import i
set dropped = array(
    select unnest(i.dropped)
    union
    select original_key(g) from jsonb_array_elements(i.given) g where original_key(g) in (select unnest(a.keys))
    order by 1)
from (select ?::text[] as keys) a
where i.shard_key = ? and i.given @> '[{"kept": true}]'
  and exists (select from jsonb_array_elements(i.given) g where original_key(g) in (select unnest(a.keys)))
