-- Threads by their newest matching email. $2: tags, of which it needs one; $3: tags that it needs all of;
-- $4, $5: the period; $6, $7: time and ID of the previous row; $8: limit; $9: tags that it must not have.
select p.time, p.id, p.title, left(p.body, 1000), p.attributes, t.emails, t.subject, t.senders, t.attachments
from (
    select distinct on (e.time, e.id) e.*
    from unnest($2::bigint[]) u(tag)
    cross join lateral (
        select e.*
        from (select time, id from mail_tag
              where shard_key = $1 and tag = u.tag and time >= $4::bigint and (time, id) < ($6::bigint, $7::uuid)
              order by time desc, id desc offset 0) g
        cross join lateral (
            select * from email e
            where e.shard_key = $1 and e.time = g.time and e.id = g.id and e.tags @> $3::bigint[]
              and not e.tags && $9::bigint[]
              and (select true from email n
                   where n.shard_key = $1 and n.thread = e.thread and (n.time, n.id) > (e.time, e.id)
                     and n.time < $5::bigint and n.tags && $2 and n.tags @> $3 and not n.tags && $9
                   order by n.time, n.id limit 1) is null
            limit 1) e
        order by g.time desc, g.id desc
        limit $8::int
    ) e
    order by e.time desc, e.id desc
    limit $8
) p
cross join lateral (
    select count(*) as emails,
           (array_agg(title order by time, id) filter (where title <> ''))[1] as subject,
           (array_agg(people[1] order by time desc, id desc)
               filter (where people[1] is not null and attributes ?| array['From', 'from', 'FROM']))[1:50] as senders,
           coalesce(bool_or(attributes ? 'attachments'), false) as attachments
    from email
    where shard_key = $1 and thread = p.thread
) t
order by p.time desc, p.id desc
