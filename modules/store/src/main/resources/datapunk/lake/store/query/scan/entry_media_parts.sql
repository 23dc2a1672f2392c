-- Some items ($2: stored times, $3: IDs), and those that were grouped with them. The columns are those of entry_media.
with wanted as materialized (
    select * from unnest($2::bigint[], $3::uuid[]) w(stored, id)
    union
    select q.stored, q.id
    from unnest($3::uuid[]) w(id)
    cross join lateral (select * from photo_part p where p.id = w.id and p.shard_key = $1 offset 0) p
    cross join lateral (select * from photo_part q where q.photo_id = p.photo_id offset 0) q
    where q.shard_key = $1 and q.photo_stored = p.photo_stored
)
select i.id, s.kind, s.feed, case when isfinite(i.t) then i.t end, i.t_end, i.parent, st_asgeojson(i.geom, 7), i.title,
       left(i.body, 600), i.people, i.links, i.media, (i.attributes - 'content hashes')::text,
       case when i.replaced_by is null then i.stated else 0::smallint end, i.payload
from wanted w
join stream s on s.shard_key = $1 and s.kind = 'media'
cross join lateral (
    select * from item i
    where w.stored <> 9223372036854775807 and i.shard_key = $1 and i.stream = s.id and i.t = photo_time(w.stored)
      and is_photo_part(w.id, i.id, i.attributes)
    union all
    select * from item i
    where w.stored = 9223372036854775807 and i.shard_key = $1 and i.stream = s.id and i.t = '-infinity' and i.id = w.id
) i
