-- The number of all plays of a stream between two times, and of those that item_audio selects.
select count(*), count(*) filter (where coalesce(attributes ->> 'medium', attributes ->> 'header') = any (?))
from stored_item
where shard_key = ? and stream = ?::int and t >= mail_time(?::bigint) and t < mail_time(?::bigint)
