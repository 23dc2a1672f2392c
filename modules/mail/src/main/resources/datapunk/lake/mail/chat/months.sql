-- The messages and calls of a conversation ($2) in each month of a time zone ($3).
select to_char(month, 'YYYY-MM'), messages, calls
from (
    select date_trunc('month', k.t at time zone $3::text) as month, count(*) filter (where s.kind = 'chat') as messages,
           count(*) filter (where s.kind = 'call') as calls
    from stream s
    cross join lateral (
        select distinct on (t, id) t from current_item
        where shard_key::bigint = $1::int and stream = s.id::int and parent = $2 and t > '-infinity'
        order by t, id) k
    where s.shard_key = $1 and s.kind in ('chat', 'call')
    group by 1
) m
order by month
