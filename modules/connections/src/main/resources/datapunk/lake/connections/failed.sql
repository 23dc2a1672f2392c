-- A refused password waits for the user, because providers lock an account after repeated attempts.
update connection
set due = case when f.code in ('sign-in-refused', 'sign-in-expired', 'secret-needed') then null
               when f.code = 'sign-in-failed' then now() + interval '1 hour' * (array[2, 6, 12, 24])[least(failures + 1, 4)]
               when f.code = 'limit-reached' then now() + interval '4 hours'
               else now() + interval '1 minute' * (array[1, 5, 15, 60])[least(failures + 1, 4)] end,
    progress = null, failures = failures + 1, problem_code = f.code, problem = f.detail, counts = f.counts,
    expected_end = null
from (select ?::text as code, ?::text as detail, ?::jsonb as counts) f
where shard_key = ? and id = ?
