-- A running sync goes on and is followed by another, unless everything is to be fetched again.
update connection
set due = now(), epoch = epoch + a.again, revision = revision + a.again
from (select ?::boolean::int as again) a
where shard_key = ? and id = ? and mode = 'ACTIVE'
