-- Puts the documents of some corrections into the change feed again. A file of another type has no row in document_text.
with asked (shard, gen) as (values (?::int, ?::bigint)),
days as (
    select d.stream, item_day_of(d.t) as day
    from asked a, unnest(?::text[]) c(value), corrected_documents(a.shard, c.value::jsonb) d
    union
    select s.id::int, item_day_of('-infinity') from asked a join stream s on s.shard_key = a.shard and s.kind = 'document'
)
update day_change c set gen = a.gen
from asked a, days d
where (c.shard_key, c.stream, c.day) = (a.shard, d.stream, d.day)
