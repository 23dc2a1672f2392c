-- Replaces the entries of copied files, which are given by path. If the import was undone during the copy, or a
-- deletion has declined a file, the copy is recorded too, so that it is released.
update import i
set given = case
        when i.status = 'undone' then i.given || (
            select jsonb_agg(e.value - 'from' || '{"name": ""}') from jsonb_each(a.entries) e)
        else (select jsonb_agg(g || coalesce(a.entries -> (g ->> 'path'), '{}') order by n)
              from jsonb_array_elements(i.given) with ordinality as e(g, n)) end,
    dropped = i.dropped || array(
        select original_key(e.value) from jsonb_each(a.entries) e where i.in_place ->> e.key = 'declined'),
    in_place = i.in_place - array(select jsonb_object_keys(a.entries)),
    place = case
        when exists (select from jsonb_array_elements(i.given) g
                     where not (g ->> 'kept')::boolean and a.entries -> (g ->> 'path') is null)
        then i.place else a.place end
from (select ?::jsonb as entries, ?::text as place) a
where i.shard_key = ? and i.id = ?
