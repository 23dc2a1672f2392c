-- The items that another query names, if they have anything that can give a position.
select i.id, i.payload,
       (extract(epoch from d.begins) * 1000)::bigint, (extract(epoch from i.t_end) * 1000)::bigint,
       st_asewkb(i.geom), coalesce(i.title, ''), coalesce(i.body, ''),
       coalesce(i.people, '{}'), coalesce(i.links, '{}'), coalesce(i.media, '{}'),
       coalesce(i.attributes, '{}')::text, i.parent
from (
%3$s
) d(t, id, payload, begins, ends)
join stored_item i on i.shard_key = %1$d and i.stream = %2$d and i.t = d.t and i.id = d.id and i.payload = d.payload
where num_nonnulls(i.geom, i.links, i.attributes) > 0
