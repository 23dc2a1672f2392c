-- A page of the rejected records of a journal, each with the number of all; one row with that alone if it is empty.
select total.n, page.*
from (select coalesce(sum(jsonb_array_length(rejects)), 0) as n
      from rejected_message where shard_key = $1 and journal = $2) total
left join (
    select m.received, r.index, r.reason, r.field, r.fragment, m.id
    from rejected_message m
    cross join jsonb_to_recordset(m.rejects) r(index bigint, reason text, field text, fragment text)
    where m.shard_key = $1 and m.journal = $2
    order by m.received desc, m.id desc, r.index
    offset $3::int limit $4::int
) page on true
order by page.received desc, page.id desc, page.index
