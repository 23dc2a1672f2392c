-- Whether the items of live streams that begin between two times (seconds of the epoch) make more than 10 MB of text.
select coalesce(sum(sized.bytes), 0) > 10000000
from stream s
cross join lateral (
    select sum(200 + octet_length(concat(i.title, i.body, i.attributes))) as bytes
    from item i
    where i.shard_key = $1 and i.stream = s.id
      and (i.t >= to_timestamp($2) and i.t < to_timestamp($3)
           or i.t_start >= to_timestamp($2) and i.t_start < to_timestamp($3))
) sized
where s.shard_key = $1 and starts_with(s.feed, 'live.')
