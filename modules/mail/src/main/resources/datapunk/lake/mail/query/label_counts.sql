-- The number of emails with each tag of $2. One with a tag of $3, for spam and trash, counts only there.
with junk as materialized (
    select u.tag, count(*) as emails
    from (select distinct t.time, t.id
          from unnest($3::bigint[]) j(tag)
          cross join lateral (select time, id from mail_tag where shard_key = $1 and tag = j.tag offset 0) t) g
    cross join lateral (select tags from mail_message where shard_key = $1 and time = g.time and id = g.id limit 1) m
    cross join unnest(m.tags) u(tag)
    where u.tag < 0 and u.tag <> all ($3)
    group by u.tag
)
select (select count(*) from mail_tag where shard_key = $1 and tag = l.tag)
       - coalesce((select emails from junk where tag = l.tag), 0)
from unnest($2::bigint[]) with ordinality l(tag, n)
order by l.n
