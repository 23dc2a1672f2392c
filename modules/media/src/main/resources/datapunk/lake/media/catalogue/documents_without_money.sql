-- Those of some items ($2) that only imports without money have brought.
with unwanted as materialized (
    select l.reading_id
    from import_file l join import i on i.shard_key = l.shard_key and i.id = l.import_id
    where l.shard_key = $1 and l.status not in ('undone', 'replaced')
      and exists (select from import where shard_key = $1 and 'payment' = any (without))
    group by l.reading_id
    having bool_and('payment' = any (i.without))
)
select id
from supported_items(array(
    select u from support u
    where exists (table unwanted) and u.shard_key = $1 and (u.stream, u.day) in (
        select stream, item_day_of(t) from document_text where shard_key = $1 and item = any ($2::uuid[]))))
where id = any ($2::uuid[])
group by id
having bool_and(reading in (table unwanted))
