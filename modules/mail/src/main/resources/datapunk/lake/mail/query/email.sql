-- One email, also before it is threaded. $2: its time, which is shifted in the IDs of emails without a time zone; $3: ID.
select mail_millis(i.t), i.id, i.title, i.body, i.attributes
from stream s
cross join lateral (
    select t from item
    where shard_key = $1 and stream = s.id::int and id = $3
      and t between mail_time($2::bigint) - interval '24 hours' and mail_time($2) + interval '24 hours'
      and (t = mail_time($2) or attributes ? 'utcAssumed')
    order by abs(mail_millis(t) - $2)
    limit 1
) k
cross join lateral item_shown($1, s.id::int, k.t, $3::uuid) i
where s.shard_key = $1 and s.feed = 'mail' and s.kind = 'message'
