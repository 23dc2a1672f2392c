select coalesce(sum(b.n), 0)
from stream s
join series b on b.shard_key = $1 and b.stream = s.id and b.day >= $3 and b.day < $4
where s.shard_key = $1 and s.kind = $2 and starts_with(s.feed, 'live.')
