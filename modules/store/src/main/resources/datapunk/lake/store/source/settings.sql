-- What the user has said about each source. The latest value of each field applies.
select value ->> 'source' as source,
       (array_agg((value ->> 'ended')::boolean order by number desc) filter (where value ? 'ended'))[1] as ended,
       (array_agg((value ->> 'interval')::int order by number desc) filter (where value ? 'interval'))[1] as days
from correction
where shard_key = $1 and value ->> 'kind' = 'set-source'
group by 1
