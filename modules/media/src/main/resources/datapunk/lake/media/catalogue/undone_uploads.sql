-- The uploads that no import has any more.
select s.id
from media_source s
where s.shard_key = $1 and s.origin = 'upload' and not exists (
    select from import i cross join jsonb_array_elements(i.given) g
    where i.shard_key = $1 and i.given @> '[{"kept": true}]' and i.status <> 'undone' and original_key(g) = s.key)
