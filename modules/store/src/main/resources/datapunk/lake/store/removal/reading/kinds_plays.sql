-- The number of stored plays of each of some readings.
select s.reading_id, sum(s.n)
from stream t join support s on s.shard_key = t.shard_key and s.stream = t.id
where t.shard_key = ? and t.kind = 'watch' and s.reading_id = any (?)
group by 1
