-- The streams of appointments, each with the hash of all its items.
select string_agg(s.id || ':' || encode(d.hash, 'hex'), ' ' order by s.id)
from stream s
join item_day d on d.shard_key = s.shard_key and d.stream = s.id and d.day = -2147483648
where s.shard_key = $1 and s.kind = 'event'
