-- Each day that has records or provenance: its number of records, then one row for each parse that contributed to it.
select stream, day, coalesce(d.n, 0)::int, coalesce(s.n, 0), coalesce(s.members, '')
from (select stream, day, sum(n) as n
      from (select stream, day, n from block where shard_key = %1$d
            union all select stream, day, n from series where shard_key = %1$d
            union all select stream, day, n from item_day where shard_key = %1$d) parts
      group by stream, day) d
full join (select * from support where shard_key = %1$d) s using (stream, day)
order by stream, day
