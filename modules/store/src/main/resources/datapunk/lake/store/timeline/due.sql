-- Deriving everything takes a bounded share of the time, however often some days change, but waits a day at most.
update timeline t
set due = n.due
from (select shard_key, now() + least(greatest(a.least, a.factor * seconds), 86400) * interval '1 second' as due
      from timeline
      join (select ?::int as shard_key, ?::bigint as least, ?::int as factor) a using (shard_key)) n
where t.shard_key = n.shard_key and (t.due is null or t.due > n.due)
