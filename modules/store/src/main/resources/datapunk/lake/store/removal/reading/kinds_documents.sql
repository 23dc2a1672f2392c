-- The documents of one import, or else of all, also hidden ones: ID, path, whether it is already taken for a
-- statement, and text.
with asked as (
    select ?::int as shard, ?::uuid as id
), streams as materialized (
    select s.id from asked a join stream s on s.shard_key = a.shard and s.kind = 'document'
), imported as materialized (
    select id from supported_items(array(
        select u from asked a
        join support u on u.shard_key = a.shard and u.stream in (table streams)
        where a.id is not null and u.reading_id in (
            select reading_id from import_file
            where shard_key = a.shard and status not in ('undone', 'replaced')
              and import_id in (select import_family(a.shard, a.id)))))
)
select i.id, coalesce(i.attributes ->> 'path', i.title, ''),
       (i.attributes -> 'possibleStatement' is not null or d.state = 'LEFT_OUT') is true, coalesce(d.text, i.body, '')
from asked a
cross join lateral (
    select distinct on (id) id, title, body, attributes from stored_item
    where shard_key = a.shard and stream = any (array(table streams)) and t = '-infinity'
    order by id, payload) i
left join document_text d on (d.shard_key, d.item, d.t, d.number) = (a.shard, i.id, '-infinity', 0)
where a.id is null or i.id in (table imported)
