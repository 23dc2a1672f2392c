-- Links each reply to an unknown email with the latest earlier email that has its subject and two of its addresses.
-- Only replies near the given emails, which were added or removed, can be affected. One whose link is now wrong loses its
-- payload, so that it is added again. Returns the time of each changed reply, whether that happened, and two keys to join.
with asked as (
    select ?::int as shard, ?::bigint as reach
), changed as (
    select * from unnest(?::bigint[], ?::bigint[], ?::bigint[]) u(time, own, subject)
), replies as (
    select m.*
    from asked a, (select subject, min(time) as first, max(time) as last from changed group by subject) c
    cross join lateral (select ctid as address, * from mail_message
                        where shard_key = a.shard and subject = c.subject and time between c.first and c.last + a.reach
                          and is_reply offset 0) m
    union
    select m.*
    from (select distinct a.shard, (select thread from mail_key where shard_key = a.shard and key = c.own) as thread
          from asked a, changed c) t
    cross join lateral (select ctid as address, * from mail_message
                        where shard_key = t.shard and thread = t.thread and is_reply offset 0) m
), wanted as materialized (
    select r.address, r.link as former, coalesce((
        select e.keys[1]
        from (select * from mail_message
              where shard_key = a.shard and subject = r.subject and time >= r.time - a.reach and (time, id) < (r.time, r.id)
              order by time desc, id desc limit 50) e
        where (select count(*) from unnest(r.tags) tag where tag > 0 and tag % 2 = 1 and tag = any (e.tags)) >= 2
          -- The key of a reused ID is combined with the subject.
          and not exists (
              select from unnest(r.keys[:cardinality(r.keys) - (r.link <> 0)::int]) u(key)
              cross join lateral (values (u.key), (u.key # r.subject)) k(own)
              cross join lateral (select from mail_message p
                                  where p.shard_key = a.shard and p.own = k.own and (k.own = u.key or p.subject = r.subject)
                                  limit 1) p
              where k.own not in (0, r.own))
        order by e.time desc, e.id desc limit 1), 0) as link
    from asked a, replies r
)
update mail_message m
set link = w.link,
    keys = case when w.former = 0 then m.keys || w.link else m.keys end,
    payload = case when w.former = 0 then m.payload else '00000000-0000-0000-0000-000000000000' end
from wanted w
where m.ctid = w.address and w.link <> w.former
returning m.time, w.former <> 0, m.keys[1], w.link
