-- Goes from each key to its row: without statistics, as in a new lake, a plain join would read the whole level.
delete from pyramid where ctid = any (array(
    select p.ctid from unnest('{%s}'::smallint[], '{%s}'::bigint[], '{%s}'::int[]) k(level, tile, month), lateral (
        select ctid from pyramid
        where shard_key = %d and stream = %d and level = k.level and tile = k.tile and month = k.month
        offset 0
    ) p
))
returning level::int, tile, month, cells
