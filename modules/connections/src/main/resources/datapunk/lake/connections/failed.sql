-- A refused password waits for the user, because providers lock an account after repeated attempts.
update connection
set due = case when f.code in ('sign-in-refused', 'secret-needed') then null
               else now() + interval '1 minute' * (array[1, 5, 15, 60])[least(failures + 1, 4)] end,
    progress = null, failures = failures + 1, problem_code = f.code, problem = f.detail, counts = f.counts
from (select ?::text as code, ?::text as detail, ?::jsonb as counts) f
where shard_key = ? and id = ?
