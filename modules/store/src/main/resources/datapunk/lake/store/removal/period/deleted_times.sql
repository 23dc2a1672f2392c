select (extract(epoch from (value ->> 'start')::timestamptz) * 1000)::bigint,
       (extract(epoch from (value ->> 'end')::timestamptz) * 1000)::bigint, value ->> 'zone'
from correction
where shard_key = ? and value ->> 'kind' = 'delete'
