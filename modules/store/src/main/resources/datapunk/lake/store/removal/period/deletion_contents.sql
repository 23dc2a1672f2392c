-- Keeps how the files of a deleted period were read, because other options would move its locations out of it.
update correction c
set contents = (select coalesce(jsonb_object_agg(g.content, jsonb_build_array(g.format, mark_options(g.options))), '{}')
                from reading g
                where g.shard_key = c.shard_key and g.options <> '{}' and int8range(?, ?) = any (g.deleted_periods))
where c.shard_key = ? and c.id = ?
