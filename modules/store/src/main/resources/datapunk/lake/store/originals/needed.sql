-- Which of these originals an import needs, or holds media that are not saved yet, or is a copy of media.
-- A shared store serves the imports of every place.
with asked as (
    select split_part(k, '/', 1)::int as shard_key, k as key from unnest(?::text[]) k
)
(select original_key(g)
from import i cross join jsonb_array_elements(i.given) g
where i.given @> '[{"kept": true}]' and i.shard_key in (select shard_key from asked)
  and (?::boolean or i.place in ('', ?, 'shared'))
  and (i.status in ('queued', 'running', 'waiting')
       or i.keep and i.status <> 'undone' and original_key(g) <> all (i.dropped))
union
select key from media_unsaved()
union
select s.key
from asked a join media_source s on s.shard_key = a.shard_key and s.key = a.key and s.key <> '' and s.origin <> 'upload')
intersect
select key from asked
