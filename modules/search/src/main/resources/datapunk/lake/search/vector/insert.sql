-- The lock on the state's row makes embeddings visible in the order of their numbers.
with state as (
    insert into embedding_state as s (shard_key, last) values ($1, cardinality($3::bigint[]))
    on conflict (shard_key) do update set last = s.last + excluded.last
    returning last - cardinality($3::bigint[]) as before
)
insert into embedding (shard_key, hash, model, number, vector)
select $1, e.hash, $2, state.before + e.n, e.vector
from state, unnest($3::bigint[], $4::bytea[]) with ordinality e(hash, vector, n)
on conflict do nothing
