-- The file or else the sidecar of the photo of each item ($2: times, $3: IDs), and whether it is in a deleted period.
-- If the photo's time is corrected, its first item is stored at another time than the photo.
with parts as materialized (
    select * from photo_part where shard_key = $1 and id in (select unnest($3::uuid[]))
)
select distinct on (g.n)
       coalesce(p.file_stored,
                (select min(q.stored) from photo_part q
                 where q.shard_key = $1 and q.id = p.id and q.photo_id = p.id and q.photo_stored = p.stored and q.stored <> p.stored),
                p.stored),
       coalesce(p.file_id, p.id),
       p.stored <> 9223372036854775807 and exists (
           select from correction c
           where c.shard_key = $1 and c.value ->> 'kind' = 'delete'
             and p.t >= mail_millis((c.value ->> 'start')::timestamptz) and p.t < mail_millis((c.value ->> 'end')::timestamptz))
from unnest($2::bigint[], $3::uuid[]) with ordinality g(stored, id, n)
join parts i on i.id = g.id
cross join lateral (select * from photo p where p.shard_key = $1 and p.stored = i.photo_stored and p.id = i.photo_id offset 0) p
where i.id = p.file_id or abs(i.stored::numeric - g.stored) < 172800000
order by g.n, abs(i.stored::numeric - g.stored)
