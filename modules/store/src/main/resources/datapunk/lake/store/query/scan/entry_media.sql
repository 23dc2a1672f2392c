-- A page of the photos, videos and sidecars of a period ($2 to $3), with a row for every folder that one was found in.
-- $4, $5, $6: time, id and payload of the last row of the previous page; $7: limit. The columns are those of items.
select i.id, s.kind, s.feed, case when isfinite(i.t) then i.t end, i.t_end, i.parent, st_asgeojson(i.geom, 7), i.title,
       left(i.body, 600), i.people, i.links, i.media, (i.attributes - 'content hashes')::text,
       case when i.replaced_by is null then i.stated else 0::smallint end, i.payload
from stream s
cross join lateral (
    select *
    from item i
    where i.shard_key = $1 and i.stream = s.id and i.t >= greatest($2::timestamptz, $4::timestamptz)
      and i.t < $3::timestamptz and (i.t, i.id, i.payload) > ($4::timestamptz, $5::uuid, $6::uuid)
    order by i.t, i.id, i.payload
    limit $7
) i
where s.shard_key = $1 and s.kind = 'media'
order by i.t, i.id, i.payload
limit $7
