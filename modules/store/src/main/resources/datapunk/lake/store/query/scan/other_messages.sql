-- The time of the first and last email, chat message, call, post or play on each UTC day of some periods ($2 to $3,
-- milliseconds). YouTube's history does not count, nor a play that has only a date, which would touch two local days.
select (select mail_millis(min(i.t)) from item i
        where i.shard_key = $1 and i.stream = s.id and i.t between day_first(d.day) and day_last(d.day)),
       (select mail_millis(max(i.t)) from item i
        where i.shard_key = $1 and i.stream = s.id and i.t between day_first(d.day) and day_last(d.day))
from stream s
cross join unnest($2::bigint[], $3::bigint[]) g(first, beyond)
join item_day d on d.shard_key = $1 and d.stream = s.id and d.day >= g.first / 86400000 and d.day < g.beyond / 86400000
where s.shard_key = $1 and d.keys > 0
  and (s.kind in ('message', 'chat', 'call', 'post')
       or (s.kind = 'watch' and s.feed not in ('google.activity', 'netflix.history')))
