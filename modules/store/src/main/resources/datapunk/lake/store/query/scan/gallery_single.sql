-- The photo that has an item ($19). The time of its ID ($18) may be converted from the stored wall-clock time.
select %1$s, array(select a.folder from album a where a.folder = any (p.folders) order by a.title)
from photo_part i
cross join lateral (select * from shown p where p.stored = i.photo_stored and p.id = i.photo_id offset 0) p
where i.shard_key = $1 and i.id = $19::uuid and i.stored between $20::bigint and $21::bigint
order by i.stored <> $18::bigint, i.stored
limit 1
