-- Deletes the corrections that name a document of some deleted entries. One that applied to it as a copy goes too,
-- unless the document that it names is still in the lake.
with asked (shard, entries) as (values (?::int, ?::text[])),
marked as materialized (
    select r.id, r.t, r.any_time from asked a join removed_item r on r.shard_key = a.shard and r.entry = any (a.entries)
    where r.deleted
), edits as materialized (
    select c.id, c.value, k.item, k.t, k.number
    from asked a
    join correction c on c.shard_key = a.shard and c.value ->> 'document' is not null
    cross join document_key(c.value ->> 'document') k
), gone as (
    select e.id from edits e join marked m on m.id = e.item and (m.any_time or m.t = e.t)
    union
    select e.id
    from asked a
    cross join edits e
    cross join lateral (select item, t from document_text
                        where shard_key = a.shard and content = (e.value ->> 'content')::uuid offset 0) d
    join marked m on m.id = d.item and (m.any_time or m.t = d.t)
    where not exists (select from document_text o where (o.shard_key, o.item, o.t, o.number) = (a.shard, e.item, e.t, e.number))
)
delete from correction c using asked a, gone g
where c.shard_key = a.shard and c.id = g.id
returning c.value::text
