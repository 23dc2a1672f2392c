-- The streams of appointments, each with the hash of all its items and its last change. Hiding leaves the hash as it is.
select string_agg(concat_ws(':', s.id, encode(d.hash, 'hex'), c.gen), ' ' order by s.id)
from stream s
join item_day d on d.shard_key = s.shard_key and d.stream = s.id and d.day = -2147483648
left join day_change c on c.shard_key = s.shard_key and c.stream = s.id and c.day = d.day
where s.shard_key = $1 and s.kind = 'event'
