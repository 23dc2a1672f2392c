-- For each of some payments, the pending entry that it has most likely settled, as in parts.sql. Such an entry is not shown
-- once a statement has gone on for ten days, even if nothing has joined it with its payment; see payment_changes.
with account as (
    select ?::int as shard
), asked as materialized (
    select * from unnest(?::bigint[], ?::uuid[], ?::bigint[]) with ordinality a(stream, id, millis, n)
), lapsed as materialized (
    select s.id as stream, s.kind, s.feed, i.*
    from account
    join stream s on s.shard_key = account.shard and s.kind = 'payment' and s.id in (select stream from asked)
    cross join lateral (
        select t, id, t_start, t_end, title, attributes from stored_item
        where shard_key = account.shard and stream = s.id and replaced_by = id and attributes ->> 'status' = 'pending'
        offset 0) i
)
select p.stream, p.kind, p.feed, mail_millis(p.t), p.id, mail_millis(coalesce(p.t_start, p.t)),
       mail_millis(coalesce(p.t_end, p.t_start, p.t)), a.n
from account, asked a
cross join lateral (
    select t, title, attributes from stored_item i
    where exists (select from lapsed) and i.shard_key = account.shard and i.stream = a.stream and i.t = mail_time(a.millis)
      and i.id = a.id and i.attributes ->> 'status' is distinct from 'pending'
    limit 1) b
cross join lateral (
    select * from lapsed p
    where p.stream = a.stream and p.t between b.t - interval '240 hours' and b.t + interval '24 hours'
      and (p.attributes -> 'account', p.attributes -> 'currency') is not distinct from (b.attributes -> 'account', b.attributes -> 'currency')
      and (p.attributes -> 'amount' = b.attributes -> 'amount' or lower(p.title) = lower(b.title))
    order by p.attributes -> 'amount' = b.attributes -> 'amount' desc, lower(p.title) = lower(b.title) desc nulls last, p.t desc
    limit 1) p
