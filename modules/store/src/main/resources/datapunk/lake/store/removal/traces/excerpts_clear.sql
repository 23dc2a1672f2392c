update quarantine q set fragment = ''
from unnest(?::uuid[], ?::bigint[]) c(reading_id, ordinal)
where q.shard_key = ? and q.reading_id = c.reading_id and q.ordinal = c.ordinal
