-- Like remove_days for all readings together, which saves looking up each day on its own.
select t.id, t.kind, d.day, d.n, t.feed, t.is_mixed
from (select shard_key, id, kind, feed, is_mixed_stream(kind, feed) as is_mixed
      from stream
      where shard_key = ?
        and array[selected_kind(kind, feed), case when is_mixed_stream(kind, feed) then 'place' end,
                  case when is_from_email(feed) then 'message' end] && ?::text[]
      offset 0) t
cross join lateral (
    select day, sum(n) as n from block where shard_key = t.shard_key and stream = t.id group by day
    union all
    select day, sum(n) from series where shard_key = t.shard_key and stream = t.id group by day
    union all
    select day, n from item_day where shard_key = t.shard_key and stream = t.id) d
order by t.id, d.day
