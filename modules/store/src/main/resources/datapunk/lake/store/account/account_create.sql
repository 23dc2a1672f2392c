insert into account (shard_key, name, token_hash)
select coalesce(max(shard_key), 0) + 1, $1::text, $2::text from account
-- On a sharded lake, only the coordinator issues numbers.
having bool_or(lower(name) = lower($1)) is not true and not (select sharded from shard_state for share)
returning shard_key, name
