-- $2: model; $3: its dimensions, or 0 if it is not loaded.
with state as (
    insert into embedding_state as s (shard_key, last, removals)
    select $1, coalesce(max(number), 0), 1 from embedding where shard_key = $1
    on conflict (shard_key) do update set last = greatest(s.last, excluded.last), removals = s.removals + 1
    returning shard_key
)
delete from embedding
where shard_key = (select shard_key from state) and model = $2 and $3::int > 0 and length(vector) <> $3::int
