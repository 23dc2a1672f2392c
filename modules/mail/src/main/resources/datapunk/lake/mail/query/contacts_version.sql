-- A text that changes whenever a contact is added, changed, hidden or removed.
select coalesce(string_agg(concat_ws(' ', d.stream, d.keys, d.hash, c.gen), ' ' order by d.stream), '')
from stream s
join item_day d on d.shard_key = $1 and d.stream = s.id
left join day_change c on c.shard_key = $1 and c.stream = s.id and c.day = d.day
where s.shard_key = $1 and s.kind = 'contact'
