-- The deleted periods in UTC milliseconds.
select mail_millis((value ->> 'start')::timestamptz), mail_millis((value ->> 'end')::timestamptz)
from correction
where shard_key = $1 and value ->> 'kind' = 'delete'
