select d.day, sum(d.n)::bigint
from (select d.day, d.keys as n
      from stream s
      join item_day d on d.shard_key = s.shard_key and d.stream = s.id
      where s.shard_key = $1 and s.kind = any ($2) and d.day > -2147483648 and d.keys > 0
      union all
      -- What has a time that may change, such as a note, is not in the days of its stream.
      select floor(extract(epoch from max(i.t_start)) / 86400)::int, 1
      from stream s
      join current_item i on i.shard_key = s.shard_key and i.stream = s.id
      where s.shard_key = $1 and s.kind = any ($2) and i.t = '-infinity' and i.t_start is not null
      group by i.stream, i.id) d
group by d.day
order by d.day desc
