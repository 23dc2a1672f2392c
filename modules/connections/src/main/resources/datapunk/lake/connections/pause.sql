update connection
set mode = case when a.paused then 'PAUSED' else 'ACTIVE' end, due = case when not a.paused then now() end,
    revision = revision + a.paused::int, progress = null, expected_end = null
from (select ?::boolean as paused) a
where shard_key = ? and id = ? and secret is not null
