-- The items of some days in their stored order. Only those about places have a text.
select d.day, case when is_about_places(s.kind, s.feed, i.attributes, i.body) then coalesce(i.body, '') end,
       coalesce(i.attributes ->> 'path', i.title, '')
from stream s
cross join unnest(?::int[]) d(day)
cross join lateral (
    select * from stored_item
    where shard_key = s.shard_key and stream = s.id and t between day_first(d.day) and day_last(d.day) offset 0) i
where s.shard_key = ? and s.id = ?
order by d.day, i.t, i.id, i.payload
