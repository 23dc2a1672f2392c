-- The start and end of each conversation of a stream. The index is read once for each conversation.
with recursive asked as (
    select ?::int as shard, ?::int as stream
), conversations as (
    select '00000000-0000-0000-0000-000000000000'::uuid as parent
    union all
    select (select i.parent from stored_item i
            where i.shard_key::bigint = a.shard and i.stream = a.stream and i.parent > c.parent
            order by i.parent limit 1)
    from asked a, conversations c
    where c.parent is not null
)
select context::text
from asked a, conversations c, unnest('{-infinity,infinity}'::timestamptz[]) t, chat_context(a.shard, c.parent, t) context
where context is not null
