-- The next days of email that changed, with their number of items.
select d.stream::int, d.gen, d.day,
       coalesce((select i.keys from item_day i where i.shard_key = d.shard_key and i.stream = d.stream and i.day = d.day), 0)
from mail_state s
join stream m on m.shard_key = s.shard_key and m.feed = 'mail' and m.kind = 'message'
join day_change d on d.shard_key = s.shard_key and d.stream = m.id and (d.gen, d.day) > (s.gen, s.day)
where s.shard_key = ?
order by d.gen, d.day
limit 200
