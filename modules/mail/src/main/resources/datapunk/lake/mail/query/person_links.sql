-- The user's links between people, oldest first.
select value ->> 'person', value ->> 'other', value ->> 'kind' = 'link-person'
from correction
where shard_key = $1 and value ->> 'kind' in ('link-person', 'unlink-person')
order by number
