-- The attributes of one email for each label.
with recursive tags(tag) as (
    select (select tag from mail_tag where shard_key = $1 order by tag limit 1)
    union all
    select (select tag from mail_tag where shard_key = $1 and tag > t.tag order by tag limit 1) from tags t where t.tag < 0
)
select e.attributes
from tags t
cross join lateral (
    select e.attributes
    from (select time, id from mail_tag where shard_key = $1 and tag = t.tag order by time, id offset 0) g
    cross join lateral (select attributes from email where shard_key = $1 and time = g.time and id = g.id limit 1) e
    limit 1
) e
where t.tag < 0
