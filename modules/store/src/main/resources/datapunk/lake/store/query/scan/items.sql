-- Items in the order of their start, without time last.
-- $1: shard; $2 to $3: period; $4: whether it is all time; $5: kinds, none for all; $6, $7: start and id of the last item of the
-- page before, which has no start without time; $8: limit. In place of the signs: where the items come from, their order,
-- "after" in this order, the text, and where those without time are.
select k.id, s.kind, s.feed, case when isfinite(k.start) then k.start end, k.t_end, k.parent,
       st_asgeojson(k.geom, 7), k.title, %4$s, k.people, k.links, k.media,
       (k.attributes - 'content hashes')::text, k.start
from (
    select k.*
    from (%1$s) k
    where (k.start, k.id) %3$s (coalesce($6::timestamptz, '%5$s'), $7::uuid)
    order by k.start %2$s, k.id %2$s
    limit $8
) k
join stream s on s.shard_key = $1 and s.id = k.stream
order by k.start %2$s, k.id %2$s
