-- The most frequent addresses that have both sent and received email, each with the newest email that it sent.
-- The top sender is the user if it is on a fifth of all emails. $2: the least number of emails; $3: limit.
with addresses as materialized (
    select tag | 1 as tag, coalesce(sum(n) filter (where tag % 2 = 1), 0)::bigint as emails,
           coalesce(sum(n) filter (where tag % 2 = 0), 0) as sent
    from (select tag, count(*) as n from mail_tag where shard_key = $1 and tag > 0 group by tag) t
    group by 1
), frequent as (
    select * from addresses
    where sent > 0 and emails > sent and emails >= $2::int
      and (emails < (select max(emails) from addresses where sent > 0)
           or 5 * emails < (select count(*) from mail_tag where shard_key = $1 and tag = 0))
    order by emails desc, tag
    limit $3::int
)
select f.emails, e.sender, e.attributes
from frequent f
cross join lateral (
    select e.people[1] as sender, e.attributes
    from (select time, id from mail_tag where shard_key = $1 and tag = f.tag - 1 order by time desc, id desc offset 0) g
    cross join lateral (select * from email where shard_key = $1 and time = g.time and id = g.id limit 1) e
    limit 1
) e
order by f.emails desc, e.sender
