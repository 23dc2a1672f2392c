-- An import that keeps no originals forgets its other files with the last of them.
update import i
set given = (
    select case when (i.status = 'undone' or not i.keep) and not bool_or((g ->> 'kept')::boolean) then '[]'
                else coalesce(jsonb_agg(g order by n), '[]') end
    from jsonb_array_elements(i.given) with ordinality as e(g, n)
    where original_key(g) not in (select unnest(?::text[])))
where i.shard_key = ? and i.id = ?
