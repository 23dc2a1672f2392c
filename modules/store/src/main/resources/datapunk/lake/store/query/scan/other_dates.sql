-- The appointments, tasks, notes and documents of some periods ($2 to $3, milliseconds), whose times may change: the time,
-- whether no zone applies to it, and whether it may be from before the user's history. A series has only its first time.
with gaps as materialized (
    select range_agg(tstzrange(to_timestamp(first / 1000), to_timestamp(beyond / 1000))) as times
    from unnest($2::bigint[], $3::bigint[]) g(first, beyond)
), edited as materialized (
    select d.item, d.t, d.number, d.stream, e.day
    from (select distinct d.* from correction c, corrected_documents($1, c.value) d
          where c.shard_key = $1 and c.value ->> 'document' is not null and c.value ->> 'kind' = 'date-document') d
    cross join document_edit($1, d.item, d.t, d.number, d.content) e
    where e.day is not null
)
select mail_millis(i.t_start), (i.attributes ?| array ['utcAssumed', 'floating', 'allDay']) is true,
       s.kind = 'task' or (s.kind = 'event' and (i.attributes ?| array ['allDay', 'RRULE']) is true)
from stream s
cross join lateral (
    select distinct on (i.id) i.t_start, i.attributes
    from current_item i
    where i.shard_key = $1 and i.stream = s.id and i.t = '-infinity'
    order by i.id, i.t_start desc nulls last, i.stated desc, i.payload desc
) i
where s.shard_key = $1 and s.kind in ('event', 'task', 'note') and i.t_start <@ (select times from gaps)
  and upper(i.attributes ->> 'STATUS') is distinct from 'CANCELLED'
union
select mail_millis(e.day), true, false
from edited e
where exists (select from item_shown($1, e.stream, e.t, e.item))
union
-- An attachment has the day of its message.
select mail_millis(coalesce(d.named, d.created)), true, true
from document_text d
where d.shard_key = $1 and d.t = '-infinity' and d.message is null and d.type <> 'SCREENSHOT'
  and coalesce(d.named, d.created) <@ (select times from gaps)
  and (d.item, d.number) not in (select item, number from edited)
  and d.item not in (select id from hidden_item where shard_key = $1 and t = '-infinity')
