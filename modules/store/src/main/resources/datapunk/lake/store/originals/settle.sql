-- Records the sizes of originals, and moves their imports from the given places to the new one. An import that
-- also has files in place stays with their host.
with found as materialized (
    select ?::jsonb as sizes, ?::text[] as places, ?::text as place
)
update import i
set place = case when i.place = any (f.places) and not i.given @> '[{"kept": false}]' then f.place else i.place end,
    given = (
        select jsonb_agg(g || jsonb_strip_nulls(jsonb_build_object('bytes', f.sizes -> original_key(g))) order by n)
        from jsonb_array_elements(i.given) with ordinality as e(g, n))
from found f
where i.given @> '[{"kept": true}]'
  and exists (
      select from jsonb_array_elements(i.given) g
      where f.sizes -> original_key(g) is not null and (g -> 'bytes' is null or i.place = any (f.places)))
