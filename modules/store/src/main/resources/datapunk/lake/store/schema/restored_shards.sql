update shard_state
set document = kept, sharded = kept #> '{list,shards}' <> '[]', revision = revision + 1
from (select ?::jsonb) as file(kept)
where document ->> 'joinKey' is null
  and coalesce(document #>> '{list,id}', '') in ('', kept #>> '{list,id}')
  and coalesce((document #>> '{list,version}')::bigint, 0) < (kept #>> '{list,version}')::bigint
