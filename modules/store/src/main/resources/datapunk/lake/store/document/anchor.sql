-- The stored ID and the content of the shown document that a public ID stands for. The time in the ID of an email
-- without a zone depends on the viewer. Empty files are not copies of each other.
with asked as (
    select a.shard, k.* from (values (?::int, ?::text)) a(shard, id), document_key(a.id) k
), keys as (
    select d.stream, d.t, case when d.bytes > 0 then d.content end as content
    from asked a join document_text d on (d.shard_key, d.item, d.number) = (a.shard, a.item, a.number)
    where d.type <> 'SCREENSHOT' and d.t between a.t - interval '1 day' and a.t + interval '1 day'
    union all
    select s.id::int, a.t, null from asked a join stream s on s.shard_key = a.shard and s.kind = 'document'
    where a.t = '-infinity' and a.number = 0
)
select document_id(a.item, k.t, a.number), k.content
from asked a, keys k, item_shown(a.shard, k.stream, k.t, a.item) i
where k.t = a.t or i.attributes -> 'utcAssumed' is not null
order by abs(mail_millis(k.t)::numeric - mail_millis(a.t)), k.content
limit 1
