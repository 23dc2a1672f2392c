-- The appointments with one of the addresses in $2, newest first. $3, $4: offset and limit.
select mail_millis(coalesce(i.t_start, '-infinity')), i.id, coalesce(i.title, ''),
       coalesce(i.attributes ? 'allDay', false), coalesce(i.attributes ? 'floating', false),
       coalesce(i.attributes ? 'RRULE', false), coalesce(i.attributes ->> 'STATUS' = 'CANCELLED', false),
       count(*) over ()
from stream s
cross join lateral (
    select distinct id
    from item
    where shard_key = $1 and stream = s.id::int and t = '-infinity' and people is not null
      and exists (select from unnest(people) p where rtrim(lower(split_part(p, '<', -1)), '>') = any ($2::text[]))
) k
cross join lateral item_shown($1, s.id::int, '-infinity', k.id) i
where i.replaced_by is null and s.shard_key = $1 and s.kind = 'event'
  and exists (select from unnest(i.people) p where rtrim(lower(split_part(p, '<', -1)), '>') = any ($2))
order by i.t_start desc nulls last, i.id
offset $3::int limit $4::int
