-- The sleep records that start between $2 and $3, in order: start and end in milliseconds, and title.
select (date_part('epoch', i.t) * 1000)::bigint, (date_part('epoch', i.t_end) * 1000)::bigint, coalesce(i.title, '')
from stream s
join item i on i.shard_key = $1 and i.stream = s.id and i.t >= $2::timestamptz and i.t < $3::timestamptz
where s.shard_key = $1 and s.kind = 'sleep' and i.t_end > i.t
  and s.feed not in (select 'live.' || id from live_device where shard_key = $1 and not own)
order by i.t
