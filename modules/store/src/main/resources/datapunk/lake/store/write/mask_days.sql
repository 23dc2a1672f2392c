-- The next days of one stream after a position, with about so many items.
with a(shard, stream, day, items) as (values (?::int, ?::bigint, ?::int, ?::int)), next as (
    select d.stream, d.day, sum(d.n) over (order by d.stream, d.day) - d.n as before
    from a, lateral (select * from item_day
                     where shard_key = a.shard and (stream, day) > (a.stream, a.day)
                     order by stream, day limit a.items) d
)
select s.id, s.kind, s.feed, min(n.day), max(n.day)
from a, next n
join stream s on s.shard_key = (select shard from a) and s.id = n.stream
where n.before < a.items
group by s.id, s.kind, s.feed
order by s.id
limit 1
