update connection
set due = ?::timestamptz, expected_end = ?::timestamptz, counts = ?::jsonb, progress = null, failures = 0,
    problem_code = null, problem = null
where shard_key = ? and id = ?
