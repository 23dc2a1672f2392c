-- The page of a thread that holds an email, and one row before and after it. $2, $3: time and ID; $4: page size.
with members as (
    select time, id, row_number() over (order by time, id) - 1 as n, count(*) over () as total
    from email
    where shard_key = $1 and thread = (select thread from mail_message where shard_key = $1 and time = $2 and id = $3)
), page as (
    select n / $4::int * $4 as first from members where time = $2 and id = $3
)
select e.time, e.id, e.title, left(e.body, 1000), e.attributes, m.total, m.n - p.first
from page p
join members m on m.n between p.first - 1 and p.first + $4
cross join lateral (select * from email where shard_key = $1 and time = m.time and id = m.id limit 1) e
order by m.n
