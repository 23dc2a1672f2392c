-- The rows of senders.sql whose address may be one of $2, because it has the same key or none.
with recursive pairs(key, address, parent) as (
    select distinct address_key(unnest($2::text[] || ''::text)), '', '00000000-0000-0000-0000-000000000000'::uuid
    union all
    select p.key, n.address, n.parent
    from pairs p
    cross join lateral (
        select address, parent
        from (select shard_key, left(attributes ->> 'senderAddress', 320) as address, parent from item
              where parent is not null and attributes ? 'senderAddress') i
        where shard_key::bigint = $1::int and address_key(address) = p.key and (address, parent) > (p.address, p.parent)
        order by 1, 2
        limit 1) n
)
select address, parent from pairs where address <> ''
