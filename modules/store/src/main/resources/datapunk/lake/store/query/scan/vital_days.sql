-- The first and last measurement of some kinds ($2) on each UTC day, in milliseconds.
select b.day * 86400000::bigint + min(b.t[1]), b.day * 86400000::bigint + max(b.t[b.n])
from stream s
join series b on b.shard_key = $1 and b.stream = s.id
where s.shard_key = $1 and s.kind = any ($2)
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
group by b.day
order by b.day
