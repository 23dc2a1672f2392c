-- The conversations in which some entries have marked a message, and whose stored messages are all marked as deleted.
with asked (shard, entries) as (
    values (?::int, ?::text[])
), touched as materialized (
    select distinct i.parent
    from asked a
    join removed_item r on r.shard_key = a.shard and r.entry = any (a.entries) and r.kind in ('chat', 'call')
    cross join lateral (
        select parent from stored_item i
        where i.shard_key = a.shard and i.stream = r.stream and i.t = r.t and i.id = r.id and i.parent is not null
        limit 1) i
)
select c.parent
from asked a, touched c
where not exists (
    select from stream s
    cross join lateral (
        select from stored_item i
        where i.shard_key::bigint = a.shard and i.stream = s.id::int and i.parent = c.parent
          and not exists (select from removed_item r
                          where (r.shard_key, r.id, r.stream, r.t) = (a.shard, i.id, i.stream, i.t) and r.deleted offset 0)
        limit 1) staying
    where s.shard_key = a.shard and s.kind in ('chat', 'call'))
