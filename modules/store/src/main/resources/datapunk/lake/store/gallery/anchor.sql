-- The file or else the sidecar of the photo that has an item ($2: time, $3: ID), and whether it is in a deleted period.
-- If the photo's time is corrected, its first item is stored at another time than the photo.
select coalesce(p.file_stored,
                (select min(q.stored) from photo_part q
                 where q.shard_key = $1 and q.id = p.id and q.photo_id = p.id and q.photo_stored = p.stored and q.stored <> p.stored),
                p.stored),
       coalesce(p.file_id, p.id),
       p.stored <> 9223372036854775807 and exists (
           select from correction c
           where c.shard_key = $1 and c.value ->> 'kind' = 'delete'
             and p.t >= mail_millis((c.value ->> 'start')::timestamptz) and p.t < mail_millis((c.value ->> 'end')::timestamptz))
from photo_part i
join photo p on p.shard_key = $1 and p.stored = i.photo_stored and p.id = i.photo_id
where i.shard_key = $1 and i.id = $3::uuid and (i.id = p.file_id or abs(i.stored::numeric - $2::bigint) < 172800000)
order by abs(i.stored::numeric - $2::bigint)
limit 1
