-- When each appointment takes place, by its newest version.
select i.id, i.t_start, i.t_end, i.attributes ? 'allDay', i.attributes ? 'floating', i.attributes ? 'utcAssumed',
       i.attributes ->> 'timeZone', i.attributes ->> 'RRULE', i.attributes ->> 'RDATE', i.attributes ->> 'EXDATE',
       i.attributes ->> 'UID', i.attributes ->> 'RECURRENCE-ID'
from stream s
cross join lateral (
    select distinct on (i.id) i.id, i.t_start, i.t_end, coalesce(i.attributes, '{}') as attributes
    from current_item i
    where i.shard_key = $1 and i.stream = s.id and i.t = '-infinity'
    order by i.id, i.t_start desc nulls last, i.stated desc, i.payload desc
) i
where s.shard_key = $1 and s.kind = 'event' and i.t_start is not null
