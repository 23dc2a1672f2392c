-- The files that the store of originals must have, and whether an import keeps them for re-reading.
select key, min(name), bool_or(kept), max(bytes)
from (
    select original_key(g) as key, coalesce(g ->> 'name', '') as name, true as kept,
           coalesce((g ->> 'bytes')::bigint, 0) as bytes
    from import i cross join jsonb_array_elements(i.given) g
    where i.given @> '[{"kept": true}]' and i.keep and i.status <> 'undone' and original_key(g) <> all (i.dropped)
    union all
    select key, case when origin = 'path' then path else name end, false, bytes from media_source
) needed
where key <> ''
group by key
