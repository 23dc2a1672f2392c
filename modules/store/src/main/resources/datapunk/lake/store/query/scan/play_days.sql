-- The UTC days from $2 to $3 that have plays or videos, with the number of their records.
select d.day, sum(d.keys)::bigint
from stream s
join item_day d on d.shard_key = s.shard_key and d.stream = s.id
where s.shard_key = $1 and s.kind = 'watch' and d.day > -2147483648 and d.keys > 0
  and d.day between $2::bigint and $3::bigint
group by d.day
order by d.day
