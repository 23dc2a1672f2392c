-- The files that any import has or is about to get, and the copies of media.
select original_key(g) from import i cross join jsonb_array_elements(i.given) g where i.given @> '[{"kept": true}]'
union
select key from original_lock where not deleting
union
select key from media_source where key <> ''
