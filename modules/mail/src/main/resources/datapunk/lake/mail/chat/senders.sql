-- Each address that has written in a conversation, with that conversation. The index is read once for each pair.
with recursive pairs(key, address, parent) as (
    select '', '', '00000000-0000-0000-0000-000000000000'::uuid
    union all
    select n.key, n.address, n.parent
    from pairs p
    cross join lateral (
        select address_key(address) as key, address, parent
        from (select shard_key, left(attributes ->> 'senderAddress', 320) as address, parent from item
              where parent is not null and attributes ? 'senderAddress') i
        where shard_key::bigint = $1::int and (address_key(address), address, parent) > (p.key, p.address, p.parent)
        order by 1, 2, 3
        limit 1) n
)
select address, parent from pairs where address <> ''
