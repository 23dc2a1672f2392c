-- Stores the finished preview, and the weights of the members that take something along.
with asked (shard, id) as (values (?::int, ?::uuid)), weighed as (
    update selection_item e set weight = w.weight
    from asked a, unnest(?::int[], ?::int[]) w(position, weight)
    where e.selection = a.id and e.shard_key = a.shard and e.position = w.position
)
update selection s set preview = ?::jsonb, total = ? from asked a where s.shard_key = a.shard and s.id = a.id
