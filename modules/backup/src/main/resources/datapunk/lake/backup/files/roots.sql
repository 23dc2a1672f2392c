-- What the user has named for an import in place.
select g ->> 'path' from import i cross join jsonb_array_elements(i.given) g
where i.status <> 'undone' and original_key(g) = ''
union
select path from watched_folder
