-- Takes so many ids, and locks the log until the commit. The log keeps the ring, and more for webhooks that are behind.
with asked (shard, n, ring, most) as (values (?::int, ?::int, ?::int, ?::int))
insert into event_log as l (shard_key, last)
select shard, extract(epoch from now()) * 1000000 + n from asked
on conflict (shard_key) do update set (last, dropped) = (
    select l.last + n,
           greatest(l.dropped, l.last + n - most,
                    least(l.last + n - ring, (select min(mark) from webhook where shard_key = shard)))
    from asked)
returning last, dropped
