-- The photo that has an item ($17). The time of its ID ($16) may be converted from the stored wall-clock time.
select %1$s
from photo_part i
cross join lateral (select * from shown p where p.stored = i.photo_stored and p.id = i.photo_id offset 0) p
where i.shard_key = $1 and i.id = $17::uuid and i.stored between $18::bigint and $19::bigint
order by i.stored <> $16::bigint, i.stored
limit 1
