select s.kind, sum(d.keys)
from stream s
join (select stream, keys from item_day where shard_key = $1 and keys > 0
      union all
      select stream, keys from series where shard_key = $1) d on d.stream = s.id
where s.shard_key = $1
group by s.kind
order by s.kind
