-- Records why files were not copied, and forgets those that are not needed. An undo or a deletion meanwhile wins.
update import i
set in_place = (i.in_place || coalesce((
        select jsonb_object_agg(s.key, s.value) from jsonb_each(?::jsonb) s where i.in_place ->> s.key <> 'declined'), '{}'))
    - ?::text[]
where i.shard_key = ? and i.id = ?
