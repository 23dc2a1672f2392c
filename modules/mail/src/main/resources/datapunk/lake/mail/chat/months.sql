-- The messages and calls of a conversation ($2) in each month of a time zone ($3). The stored counts are of UTC months,
-- so the messages at their edges are read and moved to their own month. While the counts are behind, all are read.
with state as materialized (
    select conversations_current($1) as is_current
), streams as materialized (
    select id::int, kind from stream where shard_key = $1 and kind in ('chat', 'call')
), stored as materialized (
    select stream, month, month + interval '1 month' as next, n
    from conversation_month
    where conversation = $2 and shard_key = $1 and (table state)
), periods as (
    -- The margins cover a change of the clocks at midnight.
    select stream, month, e.*
    from stored
    cross join lateral (values (month at time zone 'UTC', month at time zone $3::text + interval '2 hours'),
                               (next at time zone $3 - interval '2 hours', next at time zone 'UTC')) e(since, until)
    where e.since < e.until
    union all
    select id, null, '-infinity', 'infinity' from streams where not (table state)
), moved as materialized (
    select p.stream, p.month as utc_month, date_trunc('month', k.t at time zone $3) as month, count(*)::int as n
    from periods p
    cross join lateral (
        select distinct on (t, id) t from current_item
        where shard_key::bigint = $1::int and stream = p.stream and parent = $2 and t >= p.since and t < p.until and isfinite(t)
        order by t, id) k
    group by 1, 2, 3
)
select to_char(c.month, 'YYYY-MM'), coalesce(sum(n) filter (where s.kind = 'chat'), 0),
       coalesce(sum(n) filter (where s.kind = 'call'), 0)
from (select stream, month, n from stored
      union all
      select stream, month, n from moved
      union all
      select stream, utc_month, -n from moved where utc_month is not null) c
join streams s on s.id = c.stream
group by c.month
having sum(n) > 0
order by c.month
