-- If due has changed, the user has asked for another sync meanwhile.
update connection
set due = case when due = ?::timestamptz then now() + interval '1 hour' else due end, synced = now(), progress = null,
    counts = ?::jsonb, expected_end = null, failures = 0, problem_code = null, problem = null
where shard_key = ? and id = ?
