-- The photos, videos and sidecars outside a period ($2 to $3) whose names are in some ranges, with a row for every folder
-- that one was found in. $4: folders; $5 to $6: names; $7: limit. The columns are those of items.
with named as materialized (
    select distinct n.stream, n.t, n.id
    from unnest($4::text[], $5::text[], $6::text[]) wanted(folder, first, beyond)
    cross join lateral (
        select i.stream, i.t, i.id
        from item i
        where i.shard_key = $1 and i.media is not null
          and left(coalesce(i.attributes ->> 'folder', ''), 200) = left(wanted.folder, 200)
          and left(i.attributes ->> 'fileName', 200) collate "C" >= wanted.first
          and left(i.attributes ->> 'fileName', 200) collate "C" < wanted.beyond
        offset 0
    ) n
    where n.t < $2::timestamptz or n.t >= $3::timestamptz
)
select i.id, s.kind, s.feed, case when isfinite(i.t) then i.t end, i.t_end, i.parent, st_asgeojson(i.geom, 7), i.title,
       left(i.body, 600), i.people, i.links, i.media, (i.attributes - 'content hashes')::text,
       case when i.replaced_by is null then i.stated else 0::smallint end, i.payload
from named n
join stream s on s.shard_key = $1 and s.id = n.stream and s.kind = 'media'
cross join lateral (
    select * from item i where isfinite(n.t) and i.shard_key = $1 and i.stream = n.stream and i.t = n.t and i.id = n.id
    union all
    select * from item i
    where not isfinite(n.t) and i.shard_key = $1 and i.stream = n.stream and i.t = '-infinity' and i.id = n.id
) i
limit $7
