-- Uploaded originals at this data folder that no import needs any more.
select i.shard_key, i.id, g ->> 'path',
       exists (select from import o
               where o.id <> i.id and o.place = i.place
                 and o.given @> jsonb_build_array(jsonb_build_object('path', g -> 'path', 'kept', true))
                 and (o.status in ('queued', 'running', 'waiting')
                      or o.keep and o.status <> 'undone' and original_key(g) <> all (o.dropped)))
from import i cross join jsonb_array_elements(i.given) g
where i.given @> '[{"kept": true}]' and i.place in ('', ?) and (g ->> 'kept')::boolean
  and i.status not in ('queued', 'running', 'waiting')
  and (i.status = 'undone' or not i.keep or i.dropped <> '{}' and original_key(g) = any (i.dropped))
order by i.shard_key, i.id
