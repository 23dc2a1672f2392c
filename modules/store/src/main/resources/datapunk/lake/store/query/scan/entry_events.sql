-- The newest version of the appointments with these ids ($2). The columns are those of items.
select i.id, s.kind, s.feed, i.t_start, i.t_end, i.parent, st_asgeojson(i.geom, 7), i.title, left(i.body, 600), i.people,
       i.links, i.media, i.attributes::text, i.t_start
from stream s
cross join lateral (
    select distinct on (i.id) i.*
    from current_item i
    where i.shard_key = $1 and i.stream = s.id and i.t = '-infinity' and i.id = any ($2::uuid[])
    order by i.id, i.t_start desc nulls last, i.stated desc, i.payload desc
) i
where s.shard_key = $1 and s.kind = 'event'
