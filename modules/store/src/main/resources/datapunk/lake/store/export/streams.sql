-- The streams with records from day $2 to before day $3. Items whose time is not part of their key may be of any day.
select s.id, s.kind, s.feed, sum(d.n)::bigint
from (select stream, day, n from block where shard_key = $1
      union all
      select stream, day, n from series where shard_key = $1
      union all
      select stream, day, n from item_day where shard_key = $1) d
join stream s on s.shard_key = $1 and s.id = d.stream
where d.day >= $2::int and d.day < $3::int or d.day = -2147483648
group by s.id, s.kind, s.feed
order by s.kind, s.feed
