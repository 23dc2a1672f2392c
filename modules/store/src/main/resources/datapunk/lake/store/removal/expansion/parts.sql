-- The versions of some items, by their IDs and times. An item whose time may change is found by its ID alone.
-- The last column is the position of the item among those that were asked for.
with account as (
    select ?::int as shard
), asked as materialized (
    select distinct a.id, a.n, k.day, k.t
    from unnest(?::uuid[], ?::bigint[], ?::int[]) with ordinality a(id, millis, day, n)
    cross join lateral (values (a.day, mail_time(a.millis)), (-2147483648, '-infinity')) k(day, t)
), days as materialized (
    select d.stream, d.day
    from account a
    join stream s on s.shard_key = a.shard
    cross join lateral (
        select stream, day from item_day
        where shard_key = a.shard and stream = s.id and day = any (array(select distinct day from asked))
        offset 0) d
)
select s.id, s.kind, s.feed, mail_millis(i.t), i.id, mail_millis(coalesce(i.t_start, i.t)),
       mail_millis(coalesce(i.t_end, i.t_start, i.t)), a.n
from account
cross join asked a
join days d using (day)
cross join lateral (
    select distinct t, id, t_start, t_end from stored_item i
    where i.shard_key = account.shard and i.stream = d.stream and i.t = a.t and i.id = a.id
) i
join stream s on s.shard_key = account.shard and s.id = d.stream
