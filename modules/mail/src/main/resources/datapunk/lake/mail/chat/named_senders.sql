-- The conversations in which the names $2 have written without an address. The index is read once for each pair.
with recursive pairs(name, parent, is_start) as (
    select unnest($2::text[]), '00000000-0000-0000-0000-000000000000'::uuid, true
    union all
    select p.name, n.parent, false
    from pairs p
    cross join lateral (
        select parent from item
        where shard_key::bigint = $1::int and left(attributes ->> 'sender', 200) = p.name and parent > p.parent
          and attributes ? 'sender' and not attributes ?| '{senderAddress,addresses,system}'
        order by parent
        limit 1) n
)
select name, parent from pairs where not is_start
