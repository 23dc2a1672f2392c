-- The photos that are shown in a period or have one of some items, with each of their items and albums.
with asked as (
    select ?::int as shard, ?::bigint as first, ?::bigint as last, ?::uuid[] as items
), photos as (
    select p.stored, p.id, p.folders from asked a
    join photo p on p.shard_key = a.shard and p.stored between a.first - 172800000 and a.last + 172800000
    where coalesce(p.t, p.stored) between a.first and a.last
    union
    select p.stored, p.id, p.folders from asked a
    cross join unnest(a.items) i(id)
    cross join lateral (select * from photo_part where id = i.id and shard_key = a.shard offset 0) part
    cross join lateral (
        select * from photo where shard_key = a.shard and stored = part.photo_stored and id = part.photo_id offset 0) p
)
select part.stored, part.id, p.folders
from asked a, photos p, lateral (
    select stored, id from photo_part where photo_id = p.id and shard_key = a.shard and photo_stored = p.stored offset 0) part
