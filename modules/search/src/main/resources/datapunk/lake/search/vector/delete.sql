with state as (
    update embedding_state set removals = removals + 1 where shard_key = $1 returning shard_key
)
delete from embedding where shard_key = (select shard_key from state) and hash = any ($2::bigint[])
