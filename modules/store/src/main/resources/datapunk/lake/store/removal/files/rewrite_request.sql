-- Sets the state of some kept files. The larger a file is, the longer it waits for further deletions.
insert into upload_rewrite as w (shard_key, key, state, due)
select ?, key, ?, clock_timestamp() + make_interval(secs => least(bytes / 20000000, 600))
from unnest(?::text[], ?::bigint[]) f(key, bytes)
order by key
on conflict (shard_key, key) do update
-- The choice to keep a file does not take back an earlier deletion from it.
set state = case when w.state = 'waiting' then w.state else excluded.state end,
    request = w.request + 1, due = excluded.due, problem = null
