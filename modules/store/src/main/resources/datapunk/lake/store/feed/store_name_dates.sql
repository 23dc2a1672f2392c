with asked (shard, gen) as (values (?::int, ?::bigint)),
written as (
    update document_text d set named = n.named, name_due = false
    from asked a, json_populate_recordset(null::document_text, ?::json) n
    where (d.item, d.t, d.number, d.shard_key) = (n.item, '-infinity', n.number, a.shard)
    returning d.stream, d.named
)
update day_change c set gen = a.gen
from asked a
where c.shard_key = a.shard and c.day = item_day_of('-infinity')
  and c.stream in (select stream from written where named is not null)
