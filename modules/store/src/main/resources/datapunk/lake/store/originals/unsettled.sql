-- Earlier versions recorded no size.
select distinct original_key(g)
from import i cross join jsonb_array_elements(i.given) g
where i.given @> '[{"kept": true}]' and (g ->> 'kept')::boolean
  and (g -> 'bytes' is null or i.place = any (?::text[]) and not i.given @> '[{"kept": false}]')
