-- At most 100 documents and attachments with the bytes of those in some marked entries, first the ones that stay.
with asked as (
    select ?::int as shard, ?::text[] as entries, ?::uuid[] as items
), marked as materialized (
    select d.item, d.t, d.content, r.attached
    from asked a
    join removed_item r on r.shard_key = a.shard and r.entry = any (a.entries)
    join document_text d on (d.item, d.t, d.shard_key) = (r.id, r.t, a.shard)
    where d.type <> 'SCREENSHOT'
)
select coalesce(case when d.number = 0 then i.title else i.attributes -> 'attachments' -> d.number - 1 ->> 'name' end, '') as name,
       case when d.number > 0 then coalesce(left(i.title, 300), '') end as email,
       (d.item, d.t) in (select item, t from marked) as removed
from asked a
join document_text d on d.shard_key = a.shard and d.content in (select content from marked) and d.item <> all (a.items)
 and (d.item, d.t) not in (select item, t from marked where attached)
cross join lateral item_shown(a.shard, d.stream, d.t, d.item) i
order by removed, name, d.t
limit 100
