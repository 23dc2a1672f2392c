update shard_state set revision = revision + 1, document = $2::text::jsonb, sharded = $3
where revision = $1 and not ($4 and exists (select from account where shard_key <> 1 and name is not null))
returning revision
