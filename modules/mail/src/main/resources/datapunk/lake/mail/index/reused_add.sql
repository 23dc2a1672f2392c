-- Notes the IDs of new emails that another email has under a different subject. Emails that are already threaded by such
-- an ID lose their payload, so that they are added again. Returns their times.
with asked as (
    select ?::int as shard
), added as (
    insert into mail_reused (shard_key, key)
    select a.shard, n.own
    from asked a, (select own, min(subject) as least, max(subject) as most
                   from unnest(?::bigint[], ?::bigint[]) u(own, subject) where own <> 0 group by own) n
    where n.least <> n.most
       or (select subject from mail_message m where m.shard_key = a.shard and m.own = n.own limit 1) <> n.least
    on conflict do nothing
    returning shard_key, key
)
update mail_message set payload = '00000000-0000-0000-0000-000000000000'
where ctid = any (array(
    select m.ctid
    from added a
    cross join lateral (
        select ctid from mail_message
        where shard_key = a.shard_key and a.key = any (keys)
          and thread = (select thread from mail_key k where k.shard_key = a.shard_key and k.key = a.key)
        offset 0) m))
returning time
