-- Adds a sentence ($3) to the imports of an upload ($2).
update import i set message = concat_ws(' ', i.message, $3::text)
where i.shard_key = $1 and i.given @> '[{"kept": true}]' and i.status <> 'undone'
  and exists (select from jsonb_array_elements(i.given) g where original_key(g) = $2)
  and position($3 in coalesce(i.message, '')) = 0
