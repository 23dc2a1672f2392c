-- The stored time and the conversation of a message ($3). $2: the time in its ID, which is shifted if it has no zone.
select mail_millis(i.t), coalesce(i.replaced_by, i.id), i.parent
from stream s
cross join lateral (
    select t, id, parent, stated, payload, replaced_by from item
    where shard_key = $1 and stream = s.id::int and id = $3
      and t between mail_time($2::bigint) - interval '24 hours' and mail_time($2) + interval '24 hours'
      and (t = mail_time($2) or attributes ? 'utcAssumed')
    offset 0) i
where s.shard_key = $1 and s.kind in ('chat', 'call') and i.parent is not null
order by abs(mail_millis(i.t) - $2), i.stated desc, i.payload desc
limit 1
