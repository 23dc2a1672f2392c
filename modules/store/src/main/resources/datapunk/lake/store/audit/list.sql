-- A coordinator finds the names of the members on other shards in its directory.
select e.at, e.id, e.action, e.actor, e.address, e.browser, e.subject, e.member, e.count,
       coalesce((select name from account where shard_key = e.member),
                (select name from shard_account where account = e.member)) as member_name
from audit_entry e
where e.shard_key = $1 and e.action = any ($2) and e.at >= now() - make_interval(days => $3)
  and ($4::timestamptz is null or (e.at, e.id) < ($4, $5::uuid))
order by e.at desc, e.id desc
limit $6
