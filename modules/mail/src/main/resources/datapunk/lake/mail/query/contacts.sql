-- All contacts. Their texts are complete only for the IDs in $2.
select i.id, coalesce(i.title, ''), coalesce(case when i.id = any ($2::uuid[]) then i.body else left(i.body, 500) end, ''),
       coalesce(i.people, '{}'), coalesce(i.links, '{}'), s.feed
from stream s
cross join lateral (
    select distinct on (id) *
    from item
    where shard_key = $1 and stream = s.id::int and t = '-infinity'
    order by id, t_start desc nulls last, stated desc, payload desc
) i
where s.shard_key = $1 and s.kind = 'contact'
order by i.id
