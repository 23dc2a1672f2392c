-- The photos that have some items. $2, $3: their stored times and IDs. A file is found even if its time has changed.
select k.n, photo_day(p.stored) as utc_day, p.*
from unnest($2::bigint[], $3::uuid[]) with ordinality k(stored, id, n)
cross join lateral (
    select * from photo_part i
    where i.shard_key = $1 and i.id = k.id
      and (abs(i.stored::numeric - k.stored) < 86400000 or exists (
          select from stream s, item_shown($1, s.id::int, photo_time(i.stored), i.id)
          where s.shard_key = $1 and s.feed in ('media', 'immich')))
    order by i.stored <> k.stored, i.stored
    limit 1
) i
join photo p on p.shard_key = $1 and p.stored = i.photo_stored and p.id = i.photo_id
