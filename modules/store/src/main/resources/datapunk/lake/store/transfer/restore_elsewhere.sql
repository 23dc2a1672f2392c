-- An account that has gone to a shard which no longer exists can come back.
select from account, shard_state
where shard_key = ? and fence <> 'unconfirmed'
  and (fence <> 'gone' or document #> '{list,shards}' @> jsonb_build_array(jsonb_build_object('name', move_shard)))
