-- Sets the state of some kept files. The larger a file is, the longer it waits for further deletions.
insert into upload_rewrite as w (shard_key, key, state, due)
select ?, key, ?, clock_timestamp() + make_interval(secs => least(bytes / 20000000, 600))
from unnest(?::text[], ?::bigint[]) f(key, bytes)
order by key
on conflict (shard_key, key) do update
set state = excluded.state, request = w.request + 1, due = excluded.due, problem = null
-- The choice to keep a file does not take back an earlier deletion from it.
where excluded.state = 'waiting' or w.state = 'clean'
