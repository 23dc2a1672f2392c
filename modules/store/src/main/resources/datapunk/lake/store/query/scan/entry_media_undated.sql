-- The photos, videos and sidecars without a time that have these IDs ($2). The columns are those of entry_media.
select i.id, s.kind, s.feed, null::timestamptz, i.t_end, i.parent, st_asgeojson(i.geom, 7), i.title,
       left(i.body, 600), i.people, i.links, i.media, (i.attributes - 'content hashes')::text,
       case when i.replaced_by is null then i.stated else 0::smallint end, i.payload
from stream s
cross join unnest($2::uuid[]) wanted(id)
cross join lateral (
    select * from item i where i.shard_key = $1 and i.stream = s.id and i.t = '-infinity' and i.id = wanted.id offset 0
) i
where s.shard_key = $1 and s.kind = 'media'
